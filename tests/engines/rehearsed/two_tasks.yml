services:
  web:
    image: shell:local
    init: true
    command: [sh, -c, "echo open >/www/index.html && exec httpd -f -h /www"]
    ports: ["80:80"]
    deploy:
      replicas: 2
      labels:
        swarmplan.data: disposable
      placement:
        constraints: [node.labels.zone != eu.c]
