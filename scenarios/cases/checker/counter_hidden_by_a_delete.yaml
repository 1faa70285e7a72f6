# A replica that has lost a counter with its power mints the DEL. So the counter is not superseded
# but hidden, and stays on every replica as a hidden tombstone. No oracle may take that for a value.
# proof: harness/judge/ledger/generations.c
# - == 0 || version->generation != NULL
# + == 0
name: counter_hidden_by_a_delete
duration: 32600us
converge_within: 366s
seed_offset: 959796
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 2
  vnodes: 4
  placement: ring
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 2100ms
  dead_after: 580ms
  reconnect_after: 46ms
  handoff_interval: 3100ms
  anti_entropy_interval: 270ms
  read_repair: false
  restart_after_halt: 170ms
  store: {sync: never, sync_interval: 1s, log_segment: 16KiB}
  limits: {requests: 16}
network: {connection_timeout: 6700ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  sync_latency: {low: 1ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 2, key_prefix: "br:"}
operations:
  - {at: 20ms, client: a2, decr: "br:11"}
  - {at: 31ms, client: a1, remove: "br:11"}
faults:
  - {at: 30700us, kind: crash, nodes: "n1 n3", for: 100us, how: power}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
