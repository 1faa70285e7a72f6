# Made by dunlin-sim shrink from scenarios/topology/leaver_is_the_only_owner.yaml, seed 1. It failed
# by lost_writes: write #1 to k0 was acknowledged at 0.121265 s and is gone, and nothing superseded
# it
# proof: case map_deaf_leaver_ignored
name: moves_spare_the_only_owner
duration: 2400ms
cluster:
  nodes: 3
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  node_settings:
    - {nodes: all, host: h1}
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  store: {sync: always}
clients:
  - {name: client, count: 1}
operations:
  - {at: 100ms, client: client1, set: k0}
faults:
  - {at: 200ms, kind: crash, nodes: n1, for: 2200ms}
  - {at: 400ms, kind: leave, nodes: n1}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
