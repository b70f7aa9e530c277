# This stack has a proxy, a chain with a cycle, two stores that keep copies, a pinned database, a tool, a job and an
# optional service.
services:
  traefik:
    image: traefik:v3.3
    ports: ["443:443"]
    deploy:
      replicas: 2
      placement: { constraints: [node.role == manager] }
  front:
    image: registry.example/front:1
    deploy:
      replicas: 3
      labels: { traefik.enable: "true", traefik.http.routers.front.rule: Host(`shop.example`), swarmplan.uses: "api,reports" }
  api:
    image: registry.example/api:1
    deploy:
      replicas: 3
      labels: { swarmplan.uses: "db,cache,worker" }
  worker:
    image: registry.example/worker:1
    deploy:
      labels: { swarmplan.uses: "api,rows" }
  reports:
    image: registry.example/reports:1
    volumes: ["reports:/data"]
    deploy:
      labels: { swarmplan.optional: "true", swarmplan.uses: db }
      placement: { constraints: [node.hostname == host-4] }
  db:
    image: postgres:16
    volumes: ["db:/var/lib/postgresql/data"]
    deploy:
      placement: { constraints: [node.hostname == host-3] }
  cache:
    image: redis:7.4
    command: redis-server --cluster-enabled yes
    volumes: ["cache:/data"]
    deploy:
      replicas: 6
      placement: { max_replicas_per_node: 1 }
  rows:
    image: cassandra:5.0
    environment: { CASSANDRA_SEEDS: tasks.rows }
    volumes: ["rows:/var/lib/cassandra"]
    deploy:
      replicas: 5
      placement: { max_replicas_per_node: 1 }
  migrate:
    image: registry.example/api:1
    depends_on: [db]
    deploy:
      restart_policy: { condition: none }
  portainer:
    image: portainer/portainer-ce:2.27.0
    volumes: ["portainer:/data"]
    deploy:
      labels: { traefik.enable: "true", traefik.http.routers.portainer.rule: Host(`admin.example`) }
      placement: { constraints: [node.hostname == host-0] }
volumes: { db: {}, cache: {}, rows: {}, reports: {}, portainer: {} }
