services:
  wordpress:
    image: wordpress:local
    environment:
      WORDPRESS_DB_HOST: db
    ports: ["80:80"]
    deploy:
      replicas: 2

  db:
    image: mariadb:local
    volumes: ["db:/var/lib/mysql"]

volumes:
  db:
