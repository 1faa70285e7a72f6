# A backup met bit rot in a key's only copy before its node had noticed.
# proof: harness/faults/backup_copy.c
# - is_damaged(judging, history, key, span)
# + false
name: backup_finds_rot_first
seed_offset: 1
duration: 48ms
converge_within: 200760ms
cluster:
  checks_strict: false
  nodes: 2
  founders: 1
  keyspace:
    n: 2
    r: 1
    w: 2
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: true
    atomicity: best_effort
  node_settings: []
  partitions: 2
  request_timeout: 115ms
  gossip_interval: 59ms
  suspect_after: 235ms
  dead_after: 561ms
  reconnect_after: 55ms
  handoff_interval: 141ms
  anti_entropy_interval: 346ms
  read_repair: true
  store: {sync: always, memtable: 16KiB, log_segment: 16KiB}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
  write_latency: {low: 50us}
clients:
  - {name: client, count: 1}
operations:
  - {at: 10ms, client: client1, incr: k1}
faults:
  - {at: 12ms, kind: stop, nodes: "n1 n2", for: 10ms}
  - {at: 24ms, kind: bit_rot, nodes: n1}
  - {at: 40ms, kind: backup, nodes: n1}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
