# This file pins the database of postgres.yml to one node.
services:
  db:
    deploy:
      placement:
        constraints: [node.labels.zone == eu.c]
