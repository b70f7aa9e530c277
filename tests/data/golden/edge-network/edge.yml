# Printed by swarmplan from network.toml: change the spec and print it again.
# For one service host of an edge: docker compose -f edge.yml up -d, which services.sh does on each.
name: network
services:
  cache:
    image: varnish:7.6
    restart: unless-stopped
    ports:
      - "80:80/tcp"
networks:
  default:
    driver_opts:
      com.docker.network.driver.mtu: "1420"
