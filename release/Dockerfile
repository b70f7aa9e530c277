# release/images builds these two targets from the folder that `./dev release` fills:
#   program   the program and its licences
#   shell     with BusyBox, for CI that runs scripts in its image
FROM scratch AS unpacked
ARG TARGETARCH
ADD swarmplan-linux-${TARGETARCH:-amd64}.tar.gz /
FROM busybox:1.37.0 AS shell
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
