# This application knows Redis by its name and port. /cgi-bin/add?N stores a number, and /cgi-bin/list prints them all.
version: "3.8"
services:
  web:
    image: redis-client:local
    environment:
      REDIS_HOST: redis
      REDISCLI_AUTH: ${REDIS_PASSWORD}
    entrypoint:
      - sh
      - -c
      - |
        cat >/www/cgi-bin/add <<'END'
        #!/bin/sh
        case $${0##*/} in
          add) set -- sadd numbers "$$QUERY_STRING" ;;
          list) set -- smembers numbers ;;
          health) set -- set health yes ;;
        esac
        if answer=$$(timeout 2 redis-cli -h "$$REDIS_HOST" -e "$$@" 2>&1); then status='200 OK'; else status='503 Failed'; fi
        printf 'HTTP/1.0 %s\r\n\r\n%s\n' "$$status" "$$answer"
        END
        chmod +x /www/cgi-bin/add
        ln -s add /www/cgi-bin/list
        ln -s add /www/cgi-bin/health
        trap 'exit 0' TERM
        httpd -f -h /www &
        wait
    ports: [{target: 80, published: 80, mode: host}]
    deploy: {mode: global}
