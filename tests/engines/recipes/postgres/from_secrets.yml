# This override file makes the recipe take its settings from secrets.
version: "3.8"

x-member: &member
  environment:
    POSTGRES_USER: unused
    POSTGRES_PASSWORD: ""
    POSTGRES_USER_FILE: /run/secrets/user
    POSTGRES_PASSWORD_FILE: /run/secrets/password
    POSTGRES_DB_FILE: /run/secrets/database
  secrets: [user, password, database]

services:
  db-member1: *member
  db-member2: *member
  db-member3: *member

secrets:
  user: {external: true}
  password: {external: true}
  database: {external: true}
