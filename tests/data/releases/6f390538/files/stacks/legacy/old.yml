version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      replica: 2
      placement:
        constraints: [node.role == worker]
