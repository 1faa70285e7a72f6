# shellcheck shell=bash
# The simulator's image and the Compose file, under Docker's default seccomp and AppArmor profiles.

# Compiling and installing would take hours here. So a shell with the simulator's libraries stands
# in for Debian, apt-get and cmake do nothing, and scripts/install hands over built programs.
prepare_checkout() {
    export DOCKER_BUILDKIT=0 # Debian 12 has no buildx
    systemctl start docker
    mkdir -p /root/.docker/cli-plugins scripts bin
    ln -s /payload/docker-compose /root/.docker/cli-plugins
    cp -r /payload/checkout/. .
    printf '#!/bin/sh\nmkdir build && ln -s ../built build/release\n' >scripts/install
    chmod +x scripts/install
    ln -s true bin/apt-get
    ln -s true bin/cmake
    cp /payload/base.tar /tmp
    tar -rf /tmp/base.tar bin
    docker import /tmp/base.tar debian:12-slim
    docker tag debian:12-slim mambaorg/micromamba:2-debian12-slim
}

compose_run() {
    docker compose -f server/packaging/compose.yaml run --rm "$@"
}

simulate() {
    local run=(-T sim run scenarios/programs/playground.yaml) first second
    local waits=(env REDIS_PORT=6379 built/kernel_waits)
    prepare_checkout
    compose_run sim run scenarios/partition_heals.yaml
    ok "the manual's Compose command builds the image, and its scenario passes"
    first=$(compose_run "${run[@]}" --virtual-time -- "${waits[@]}" 1000 exact | sed -n 1p)
    echo "$first"
    second=$(compose_run --user 1000 "${run[@]}" --virtual-time -- "${waits[@]}" 1000 exact |
        sed -n 1p)
    same "${first##* }" "${second##* }"
    ok "a static program with threads has the same run in virtual time as root and as a user"
    compose_run --user 1000 "${run[@]}" -- "${waits[@]}" 20
    ok "port 6379 leads to the cluster in wall time"
}
