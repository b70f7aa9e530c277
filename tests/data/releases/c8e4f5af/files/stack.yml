services:
  web:
    image: nginx:1.27
    ports: ["80:80"]
    deploy:
      replicas: 2
      placement:
        constraints: [node.hostname == worker]
