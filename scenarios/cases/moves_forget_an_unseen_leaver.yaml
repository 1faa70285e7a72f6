# Made by dunlin-sim shrink from scenarios/topology/leaver_keeps_the_other_copy.yaml, seed 1. It
# failed by lost_writes: write #1 to k0 was acknowledged at 0.282540 s and is gone, and nothing
# superseded it
name: moves_forget_an_unseen_leaver
duration: 3160ms
cluster:
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, sloppy: true}
  partitions: 1
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  store: {sync: always}
clients:
  - {name: loyal, count: 1}
operations:
  - {at: 1460ms, client: loyal1, set: k0}
faults:
  - {at: 200ms, kind: partition, for: 1320ms, groups: ["n1 n2 loyal1", n3]}
  - {at: 1500ms, kind: stop, nodes: n1, for: 1700ms}
  - {at: 1510ms, kind: disk_wipe, nodes: n2, for: 10ms}
  - {at: 1500ms, kind: leave, nodes: n1}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
