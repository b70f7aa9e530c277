# A fix of proxy-keeps-stopped-tasks for traefik.yml.
services:
  site:
    deploy:
      labels:
        traefik.swarm.lbswarm: "true"
