# This override file lets the client of a rehearsal reach the recipe, and gives it a table.
version: "3.8"

services:
  db:
    ports: ["3306:3306"]
  db-member1:
    configs: [{source: table, target: /docker-entrypoint-initdb.d/table.sql}]

configs:
  table: {file: table.sql}
