services:
  mail:
    image: registry.example/mail:1
    privileged: true
    restart: "no"
