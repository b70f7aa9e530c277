version: "3.8"
services:
  agent:
    image: ${REGISTRY}/web:${TAG}
    environment: ["REGION=${REGION}"]
    deploy: {mode: global}
