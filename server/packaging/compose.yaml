# Three nodes and the simulator, for trying Dunlin on any machine that has Docker.
# docs/platforms.md has the commands.
name: dunlin

x-dunlin: &dunlin
  build: {context: ../.., dockerfile: server/packaging/Containerfile}
  volumes: ["cluster:/var/lib/dunlin"]

x-node: &node
  <<: *dunlin
  depends_on:
    init: {condition: service_completed_successfully}
  stop_grace_period: 1m

services:
  # At the first start only: lets n1 found the cluster, and writes the nodes' files and random
  # passwords into the volume.
  init:
    <<: *dunlin
    entrypoint:
      - sh
      - -c
      - test -e n1.yaml || { dunlin serve --found --dir n1 && dunlin init n1 n2 n3; }
  n1:
    <<: *node
    command: [serve, --config, n1.yaml]
    ports: ["127.0.0.1:7001:7000"]
  n2:
    <<: *node
    command: [serve, --config, n2.yaml]
    ports: ["127.0.0.1:7002:7000"]
  n3:
    <<: *node
    command: [serve, --config, n3.yaml]
    ports: ["127.0.0.1:7003:7000"]

  # It works in the checkout, so it reads your scenarios there and leaves its pages there.
  sim:
    profiles: [simulator]
    build: {context: ../.., dockerfile: docs/ci/Dockerfile}
    volumes: ["../..:/dunlin"]
    working_dir: /dunlin
    network_mode: none

volumes:
  cluster:
