# Made by dunlin-sim shrink from scenarios/topology/leaver_and_a_lost_disk.yaml, seed 1. It failed
# by lost_writes: write #1 to k31 was acknowledged at 0.221930 s and is gone, and nothing superseded
# it
# proof: case map_deaf_leaver_ignored
name: moves_trust_a_lost_copy
duration: 2190ms
cluster:
  nodes: 4
  partitions: 32
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  anti_entropy_interval: 30s
  store: {sync: always}
clients:
  - {name: client, count: 1}
operations:
  - {at: 200ms, client: client1, set: k31}
faults:
  - {at: 240ms, kind: crash, nodes: n1, for: 1950ms}
  - {at: 240ms, kind: disk_wipe, nodes: n2, for: 100ms}
  - {at: 200ms, kind: leave, nodes: "n1 n2"}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 7
