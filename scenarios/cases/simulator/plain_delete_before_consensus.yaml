# A DEL of an expired key leaves a tombstone, and a script's does not. So clients must not spell it
# as a script in a keyspace that only later becomes linearizable.
# proof: harness/clients/simulated_client_spelling.c
# - is_plain && !scenario_is_always_linearizable
# + false && !scenario_is_always_linearizable
name: plain_delete_before_consensus
duration: 600300us
converge_within: 211800ms
seed_offset: 94568
spelling: scripts
cluster:
  nodes: 2
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: "n1 n2"}
    - {nodes: n1, clock: {offset: 56ms}}
  keyspace:
    linearizable: false
    n: 2
    r: 1
    w: 2
    dw: 2
    pr: 0
    pw: 0
    sloppy: false
    strict: false
  partitions: 1
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 97ms
  suspect_after: 260ms
  dead_after: 410ms
  hedge_after: 13ms
  handoff_interval: 530ms
  anti_entropy_interval: 260ms
  read_repair: true
  restart_after_halt: 85ms
  store:
    sync: interval
    sync_interval: 190ms
    log_segment: 64KiB
    memtable: 2KiB
    table: 4KiB
    block: 512
    cache: 0
  reconnect_after: 13ms
network: {connection_timeout: 480ms, link: {latency: {low: 1220us}}}
disk:
  unsynced: drawn
  after_sync_error: shows
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: sessions, count: 1, key_prefix: sessions}
operations:
  - {at: 0, client: sessions1, node: n2, set: sessions0, ttl: 190ms}
  - {at: 500ms, client: sessions1, remove: sessions0}
faults:
  - at: 600ms
    kind: keyspaces
    cluster: {keyspace: {linearizable: true, n: 3, atomicity: best_effort}}
  - {at: 600ms, kind: backup, nodes: n1}
expect:
  sample_every: 31ms
  activity: off
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
