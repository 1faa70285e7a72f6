# shellcheck shell=bash
# The image of server/packaging/Containerfile, run as docs/deploy.md describes it.

# Compiling would take hours here, so the context's scripts/package hands over built packages.
build_image() {
    systemctl start docker
    docker import /base.tar debian:12-slim
    docker tag debian:12-slim mambaorg/micromamba:2-debian12-slim
    mkdir -p context/scripts
    cp -r /payload/new /payload/Containerfile context
    printf '#!/bin/sh\nmv new out\n' >context/scripts/package
    chmod +x context/scripts/package
    tar -C context -c . | docker build -t dunlin -f Containerfile -
    ok "the image builds"
}

start_lone_node() { # [new]
    echo correct-horse | install -m 400 -o 700 /dev/stdin password
    docker run -d --name lone -p 7000:7000 -v dunlin:/var/lib/dunlin \
        -v "$PWD/password:/run/password:ro" dunlin \
        serve --listen 0.0.0.0:7000 --password-file /run/password
    [ "${1:-}" != new ] || docker exec lone dunlin serve --found
    eventually dunlin cluster health --password correct-horse
}

stop() { # container
    docker stop --time 60 "$1"
    same "$(docker wait "$1")" 0
    docker rm "$1"
}

run_lone_node() {
    login=(--pass correct-horse)
    start_lone_node new
    same "$(docker exec lone id -u)" 700
    write_keys 127.0.0.1 20
    stop lone
    start_lone_node
    has_keys 127.0.0.1 20
    stop lone
    ok "a lone node stops gracefully, and a new container finds the keys on its volume"
}

run_cluster() {
    local node A=(--address 10.0.0.1:7000 --password-file admin.password)
    dunlin init 10.0.0.1 10.0.0.2 10.0.0.3 --cluster shop
    # shellcheck disable=SC2034 # for ask()
    login=(--user app --pass "$(cat app.password)")
    for node in n1 n2 n3; do
        install -D -m 400 -o 700 -t $node $node.{yaml,pem,key} ca.pem
        docker run -d --name $node --network host -v $node:/var/lib/dunlin \
            -v "$PWD/$node:/etc/dunlin:ro" dunlin serve --config /etc/dunlin/$node.yaml
    done
    docker exec n1 dunlin serve --config /etc/dunlin/n1.yaml --found
    dunlin cluster health --wait 5m "${A[@]}"
    write_keys 10.0.0.1 50
    docker kill n2
    write_keys 10.0.0.3 100
    docker start n2
    dunlin cluster health --wait 5m "${A[@]}"
    stop n1
    has_keys 10.0.0.2 100
    ok "three containers form a cluster, which serves while one is killed"
}

build_and_run() {
    install_package new # for the operator's commands
    build_image
    run_lone_node
    run_cluster
}
