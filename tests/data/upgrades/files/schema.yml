services:
  job:
    image: ${REGISTRY}/web:1.0
    command: [sleep, "1"]
    deploy:
      mode: replicated-job
      restart_policy: {condition: none}
  without-policy:
    image: ${REGISTRY}/web:1.0
    command: [sleep, "1"]
    deploy: {mode: replicated-job}
