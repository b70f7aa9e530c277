version: "3.8"
services:
  web:
    image: nginx:1.27
    ports: ["80:80"]
  admin:
    image: nginx:1.27
    ports: ["80:8080"]
    restart: "no"
    deploy:
      replicas: 2
      placement:
        constraints: [node.role == worker]
