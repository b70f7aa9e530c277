# This file adds certificates to site.yml. Pebble stands in for Let's Encrypt, and checks each challenge with three
# requests at once.
version: "3.8"
services:
  site:
    deploy:
      labels:
        traefik.http.routers.site.tls.certresolver: le

  traefik:
    environment:
      LEGO_CA_CERTIFICATES: /run/secrets/authority_certificate
    secrets: [authority_certificate]

  # Pebble's name server answers every name with the address of its node, so challenges enter through the routing mesh.
  authority:
    image: pebble:local
    init: true
    command:
      - sh
      - -c
      - |
        node=$$(ip route | awk '$$1 == "default" { print $$3 }')
        pebble-challtestsrv -defaultIPv4 "$$node" -defaultIPv6 '' -http01 '' -https01 '' -tlsalpn01 '' &
        exec pebble -config /run/secrets/authority_settings -dnsserver 127.0.0.1:8053
    environment:
      PEBBLE_VA_NOSLEEP: "1"
      PEBBLE_WFE_NONCEREJECT: "0"
      PEBBLE_AUTHZREUSE: "0"
    secrets: [authority_certificate, authority_key, authority_settings]
    ports: ["15000:15000"]
    deploy:
      labels:
        swarmplan.optional: "true"

secrets:
  authority_certificate: {external: true}
  authority_key: {external: true}
  authority_settings: {external: true}
