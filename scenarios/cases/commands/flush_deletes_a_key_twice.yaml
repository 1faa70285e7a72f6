# A flush has deleted a linearizable key, and fails on others of its page. Its next try must not
# delete that key again, which has been written meanwhile.
# Below version 14 no cutoff protects it.
# proof: engine/node/listing/key_flush.c
# - if (flush->state == PAGE_UNLISTED) { list_page
# + if (true) { list_page
name: flush_deletes_a_key_twice
duration: 1691894780ns
converge_within: 306s
seed_offset: 32590
spelling: sets
cluster:
  nodes: 4
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 4
  vnodes: 16
  placement: balanced
  request_timeout: 16ms
  gossip_interval: 120ms
  suspect_after: 250ms
  dead_after: 1400ms
  hedge_after: 88ms
  handoff_interval: 2100ms
  anti_entropy_interval: 120ms
  read_repair: true
  restart_after_halt: 190ms
  store:
    sync: always
    sync_interval: 400ms
    log_segment: 64KiB
    memtable: 64
    table: 4KiB
    block: 32
    compression: none
    cache: 512
  limits: {pipeline: 1024}
  auto_commit_after: 1ms
  founders: 3
  node_settings:
    - {nodes: all, old_program: true}
network: {connection_timeout: 6800ms, link: {latency: {low: 300us}}}
disk:
  queue_depth: 4
  unsynced: drawn
  after_sync_error: shows
  write_latency: {low: 6640ns}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
clients:
  - name: a
    count: 2
    timeout: 24ms
    key_prefix: "dd:"
    keys: 20
    context: none
    request: {r: 2, w: 2}
  - {name: b, count: 2, key_prefix: "dd:", keys: 20, context: last}
  - {name: flow, count: 1, key_prefix: "dd:f", keys: 3}
operations:
  - {at: 196ms, client: a2, node: n2, put: "dd:14", size: 1600}
  - {at: 283649630ns, client: b2, node: n2, read: "dd:14"}
  - {at: 1050586009ns, client: flow1, node: n1, incr: "dd:f2", by: 75}
  - {at: 1174030us, client: b2, node: n1, flush: "dd:14"}
  - {at: 1240809110ns, client: flow1, node: n1, incr: "dd:f2", by: 104}
  - {at: 1291894780ns, client: flow1, node: n1, get: "dd:f2"}
faults:
  - {at: 664ms, kind: audit, operation: setnx}
  - {at: 1176ms, kind: disk_wipe, nodes: n3, for: 74870921ns}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
