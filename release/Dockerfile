# release/images builds these two targets from the folder that `./dev release` fills:
#   program   the program and its licences
#   shell     Debian with the Docker client and ssh, for CI that runs scripts in its image, and deploys from there
FROM scratch AS unpacked
ARG TARGETARCH
ADD swarmplan-linux-${TARGETARCH:-amd64}.tar.gz /
FROM debian:13-slim AS shell
RUN apt-get update && \
    apt-get install -y --no-install-recommends ca-certificates docker-cli openssh-client && \
    rm -rf /var/lib/apt/lists/*
ARG TARGETARCH
COPY --from=unpacked /swarmplan-linux-${TARGETARCH:-amd64}/swarmplan /usr/bin/swarmplan
COPY --from=unpacked /swarmplan-linux-${TARGETARCH:-amd64}/compare_with_base /usr/bin/swarmplan-compare-with-base
COPY --from=unpacked /swarmplan-linux-${TARGETARCH:-amd64}/licences /usr/share/doc/swarmplan/copyright
WORKDIR /repo
FROM scratch AS program
ARG TARGETARCH
COPY --from=unpacked /swarmplan-linux-${TARGETARCH:-amd64}/swarmplan /usr/bin/swarmplan
COPY --from=unpacked /swarmplan-linux-${TARGETARCH:-amd64}/licences /usr/share/doc/swarmplan/copyright
WORKDIR /repo
ENTRYPOINT ["/usr/bin/swarmplan"]
