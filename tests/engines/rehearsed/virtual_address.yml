# This file fixes the finding proxy-keeps-stopped-tasks in traefik.yml.
services:
  site:
    deploy:
      labels:
        traefik.swarm.lbswarm: "true"
