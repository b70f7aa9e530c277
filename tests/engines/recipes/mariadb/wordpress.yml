services:
  wordpress:
    image: wordpress:local
    environment: {WORDPRESS_DB_HOST: db}
    ports: ["80:80"]

  db:
    image: mariadb:11.8
    environment: {MYSQL_ROOT_PASSWORD: other, MYSQL_USER: site, MYSQL_PASSWORD: example, MYSQL_DATABASE: site}
    ports: ["3306:3306"]
    volumes: ["db:/var/lib/mysql"]
    configs: [{source: table, target: /docker-entrypoint-initdb.d/table.sql}]

volumes:
  db:

configs:
  table: {file: table.sql}
