# What the Swarm changes in docker-compose.yml.
networks:
  appwrite: {name: appwrite, external: true}  # the stack redis creates it

secrets:
  tls-chain: !override {external: true, name: appwrite-tls-chain-1}
  tls-key: !override {external: true, name: appwrite-tls-key-1}
