# web opens one connection to its cache and never another, which no stack file shows.
services:
  web:
    image: shell:local
    command:
      - sh
      - -c
      - |
        httpd -h /www
        until redis-cli -h "$$REDIS_HOST" ping | grep -q PONG; do sleep 1; done
        redis-cli -h "$$REDIS_HOST" -r -1 -i 1 ping | {
          while read -t 8 -r answer; do echo "$$answer" >/www/health; done
          rm /www/health
        }
        exec sleep 100000
    environment:
      REDIS_HOST: cache
    ports: ["80:80"]
    deploy:
      mode: global

  cache:
    image: redis:local
    deploy:
      labels:
        swarmplan.data: disposable
