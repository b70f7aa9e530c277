# guard stays up only if it gets nothing of the real machine. The data of the two stores is on storage that all nodes share.
services:
  guard:
    image: shell:local
    command:
      - sh
      - -exc
      - |
        test -z "$$(ls -A /host/proc)$$(ls -A /host/dev)$$(ls -A /host/usr)$$(ls -A /host/marked)$$(cat /host/passwd)"
        test ! -e /whole/usr/bin
        test -S /var/run/docker.sock
        grep -q SWARMPLAN_ENTRY /copied/cases
        touch /copied/written-by-a-container
        test "$$(cat /run/secrets/given)" = 'my own'
        test "$$(wc -c </run/secrets/random)" = 32
        test "$$GREETING" = 'costs 5$$'
        if wget -T 2 -q -O - http://192.0.2.1/; then exit 1; fi
        echo fine >/www/index.html
        exec httpd -f -h /www
    environment:
      GREETING: ${GREETING}
    ports: ["80:80"]
    networks: [outside]
    secrets: [given, random]
    logging:
      driver: gelf
      options: {gelf-address: "udp://logs.example:12201"}
    volumes:
      - /:/whole:ro
      - /proc:/host/proc:ro
      - /dev:/host/dev:ro
      - /usr:/host/usr:ro
      - /etc/passwd:/host/passwd:ro
      - ${MARKED}:/host/marked:ro
      - /var/run/docker.sock:/var/run/docker.sock:ro
      - .:/copied
    deploy:
      replicas: 2
      labels:
        swarmplan.data: disposable
      resources:
        limits: {cpus: "512"}
        reservations: {memory: 10M}

  on_path:
    image: redis:local
    command: &redis [redis-server, --dir, /data, --appendonly, "yes", --appendfsync, always, --protected-mode, "no"]
    ports: ["6379:6379"]
    volumes: ["/srv/pool/redis:/data"]

  on_volume:
    image: redis:local
    command: *redis
    ports: ["6380:6379"]
    volumes: ["remote:/data"]

networks:
  default:
    driver_opts: {encrypted: ""}
  outside:
    external: true

secrets:
  given:
    external: true
  random:
    external: true

volumes:
  remote:
    driver_opts: {type: nfs, o: "addr=nas.example", device: ":/redis"}
