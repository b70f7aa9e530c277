services:
  api:
    image: shell:local
    command: [sh, -c, "echo 'DATABASE_URL is not set' >&2; exit 7"]
