# The store is useless after it has moved: seed sets it up only once, and keeps a mark of that in a volume and a path.
services:
  store:
    image: redis:local
    ports: ["6379:6379"]
    volumes: ["store:/data"]
    deploy:
      placement:
        constraints: [node.labels.zone != eu.c]

  seed:
    image: shell:local
    command:
      - sh
      - -c
      - |
        if [ -e /volume/done ] || [ -e /path/done ]; then exit 0; fi
        until redis-cli -e -h store set seed 1; do sleep 1; done
        touch /volume/done /path/done
    volumes: ["seed:/volume", "/srv/seed:/path"]
    deploy:
      restart_policy:
        condition: none
      placement:
        constraints: [node.labels.zone == eu.c]

volumes:
  store:
  seed:
