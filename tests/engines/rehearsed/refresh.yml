# This file fixes the finding proxy-keeps-stopped-tasks in traefik.yml.
services:
  traefik:
    command:
      - --providers.swarm=true
      - --providers.swarm.exposedByDefault=false
      - --providers.swarm.refreshSeconds=1s
      - --entrypoints.web.address=:80
