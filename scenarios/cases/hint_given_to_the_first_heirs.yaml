# Made by dunlin-sim shrink from scenarios/topology/heirs_change.yaml, seed 1. It failed by
# lost_writes: write #1 to k0 was acknowledged at 0.801925 s and is gone, and nothing superseded it
name: hint_given_to_the_first_heirs
duration: 827ms
cluster: {nodes: 4, partitions: 16, keyspace: {n: 1}, suspect_after: 500ms, dead_after: 500ms}
clients:
  - {name: client, count: 1}
operations:
  - {at: 800ms, client: client1, node: n3, set: k0}
faults:
  - {at: 100ms, kind: crash, nodes: n1, for: 700ms}
  - {at: 100ms, kind: leave, nodes: n1}
  - {at: 800ms, kind: reweigh, nodes: n4}
  - {at: 825ms, kind: leave, nodes: n2}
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
seed_offset: 15
