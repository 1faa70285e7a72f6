# Made by dunlin-sim shrink from scenarios/gainer_refuses_ghosts.yaml, seed 1. It failed by
# write_order: #1 is there under o:1, although delete #2 came after it: begun at 0.200600 s, when
# #1 had ended, and acknowledged at 0.221930 s
name: forget_all_by_a_gain
duration: 1441ms
cluster:
  nodes: 3
  keyspace: {n: 1}
  keyspaces:
    - {name: o, prefix: "o:", n: 2, r: 2, w: 2}
  partitions: 8
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  handoff_interval: 300ms
  anti_entropy_interval: 200ms
  store: {sync: always}
clients:
  - {name: maker, count: 1, key_prefix: "o:"}
  - {name: deleter, count: 1, key_prefix: "o:"}
operations:
  - {at: 170ms, client: maker1, set: "o:1"}
  - {at: 200ms, client: deleter1, remove: "o:1"}
faults:
  - {at: 200ms, kind: disk_snapshot, nodes: n1, for: 1ms}
  - {at: 1320ms, kind: disk_rollback, nodes: n1, for: 120ms}
  - {at: 1300ms, kind: keyspaces, cluster: {keyspace: {n: 2}}}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
