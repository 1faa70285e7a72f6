# When keys get other owners, what waits for a disk counts as durable: DW is not kept.
#
# Made by dunlin-sim shrink from scenarios/topology/durable_writes_move.yaml, seed 6. It failed by
# lost_writes: write #2 to k631 was acknowledged at 3.511328 s and is gone, and nothing superseded
# it
name: durable_when_the_map_comes
duration: 4084100824ns
converge_within: 120s
cluster:
  clock_bound: 0
  nodes: 4
  keyspace: {n: 1, dw: 1}
  partitions: 16
  request_timeout: 5s
  gossip_interval: 100ms
  node_settings:
    - {nodes: n4, disk: {sync_latency: {low: 900ms, high: 1100ms}, unsynced: lost}}
  store: {sync: never}
clients:
  - {name: client, count: 2, timeout: 20s, keys: 1000, context: none}
operations:
  - {at: 3100ms, client: client2, node: n3, put: k68, size: 6400}
  - {at: 3140ms, client: client1, node: n3, put: k631, size: 6400}
faults:
  - {at: 1500ms, kind: keyspaces, cluster: {keyspace: {strict: true}}}
  - {at: 4080ms, kind: crash, nodes: "n1 n2 n3 n4", for: 10ms, how: power}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 4}
seed_offset: 5
