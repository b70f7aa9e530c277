# This stack is the single MariaDB that a user had before the recipe. The tests fill in its image and further options.
version: "3.8"

services:
  db:
    image: IMAGE
    command: --max-connections=234 OPTIONS
    environment: [MARIADB_ROOT_PASSWORD, MARIADB_PASSWORD, MYSQL_USER=shop, MYSQL_DATABASE=store]
    configs: [{source: table, target: /docker-entrypoint-initdb.d/table.sql}]
    volumes: ["db:/var/lib/mysql"]
    ports: [{target: 3306, published: 3306, mode: host}]
    # The kernel may lack IPVS.
    deploy: {endpoint_mode: dnsrr, placement: {constraints: [node.hostname == b1]}}

volumes:
  db:

configs:
  table: {file: table.sql}
