# Both replicas lose their disks, the clocks go back, and n5 restarts before it has met anybody. By
# its time the new directory is the earlier one, but it is empty, so the loss must be reported.
# proof: engine/node/replica/loss/incomplete.c
# - if (is_news && record->id != incomplete->directories.own)
# + if (is_news && record->id < incomplete->directories.own)
name: new_disk_seems_the_older_one
duration: 35ms
converge_within: 180s
cluster:
  checks_strict: false
  nodes: 5
  keyspace: {sloppy: true, strict: true, atomicity: best_effort, n: 2, r: 1, w: 1, dw: 0}
  keyspaces:
    - {name: registers, prefix: "r:", sloppy: false, strict: true, n: 3, r: 2, w: 2, dw: 0}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: n1, datacentre: east}
  databases: 16
  partitions: 2
  vnodes: 17
  placement: balanced
  request_timeout: 1274ms
  gossip_interval: 256ms
  suspect_after: 1508ms
  dead_after: 2343ms
  reconnect_after: 88ms
  handoff_interval: 721ms
  anti_entropy_interval: 833ms
  auto_commit_after: 1719ms
  restart_after_halt: 269ms
  read_repair: true
  store:
    sync: never
    sync_interval: 653ms
    cache: 128KiB
    block: 1KiB
    table: 32KiB
    log_segment: 64KiB
    log_spares: 3
    compression: lz4
    memtable: 512
  limits: {inline_value: 64, requests: 1}
network:
  connection_timeout: 3186ms
  link: {stall: {low: 1ms, high: 1706ms}, loss: 1/2000, latency: {low: 5ms}}
disk:
  sector: 4KiB
  after_sync_error: forgets
  sync_latency: {low: 47ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
clients:
  - {name: client, count: 1, nodes: random, stored: true}
  - {name: client_b, count: 1, keys: 247}
  - {name: flow, count: 1}
operations:
  - {at: 100ms, client: client_b1, put: k207}
faults:
  - {at: 1ms, kind: disk_wipe, nodes: "n1 n5", for: 1ms}
  - {at: 10ms, kind: clock_step, nodes: "n1 n2 n3 n4 n5", by: -120000ms}
  - {at: 10ms, kind: crash, nodes: n5, for: 10ms, how: kill}
expect:
  activity: off
  longest_step: 5ms
  marks: [session_repaired, tree_fetched_whole, earlier_disk_heard_of]
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
