# A node that has given partitions away keeps its actor, and forgets which dots it gave.
#
# Made by dunlin-sim shrink from scenarios/topology/next_owner_mints.yaml, seed 3. It failed by
# lost_concurrency: write #1 to k183 (acknowledged at 0.101870 s) is gone, and #2, whose writer had
# not seen it, is there alone
# proof: engine/node/holdings.c
# - if (changes.loses_keys)
# + if (false)
name: actor_kept_without_its_partitions
duration: 3120ms
converge_within: 60s
cluster: {nodes: 4, keyspace: {n: 1, dw: 0}, gossip_interval: 100ms}
clients:
  - {name: client, count: 6, keys: 200, context: none}
operations:
  - {at: 100ms, client: client1, put: k183}
  - {at: 3100ms, client: client1, put: k183}
faults:
  - {at: 100ms, kind: reweigh, nodes: n2}
  - {at: 1200ms, kind: reweigh, nodes: n2}
  - {at: 2820ms, kind: reweigh, nodes: n4}
  - {at: 20ms, kind: reweigh, nodes: n1}
  - {at: 2800ms, kind: reweigh, nodes: n3}
  - {at: 2800ms, kind: crash, nodes: n2}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: hints_stored, at_least: 4}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
