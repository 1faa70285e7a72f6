# A write lies on n1, which is down, and as a hint in a block that n2 cannot read. n2 has not given
# that block up yet, but must already say that it needs n1.
# proof: engine/node/replica/readiness.c
# - store_unreadable_count(node->store) > 0
# + false
name: leaver_is_needed_for_an_unreadable_hint
seed_offset: 895884
duration: 6s
cluster:
  nodes: 4
  founders: 4
  keyspace: {sloppy: true, n: 3, r: 2, w: 2, dw: 0}
  partitions: 2
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  handoff_interval: 300ms
  anti_entropy_interval: 30s
  read_repair: false
  store:
    sync: always
    sync_interval: 1s
    memtable: 2048
    block: 512
    log_segment: 16KiB
    compression: none
    cache: 8192
disk: {unsynced: drawn}
clients:
  - {name: loyal, count: 2, in_flight: 2048, keys: 1000}
operations:
  - {at: 740765858ns, client: loyal1, node: n1, set: k924, size: 1600}
  - {at: 785619884ns, client: loyal1, node: n1, set: k63, size: 1600}
  - {at: 839485368ns, client: loyal1, node: n1, set: k479, size: 1600}
  - {at: 851774524ns, client: loyal1, node: n1, set: k927, size: 1600}
  - {at: 882652630ns, client: loyal1, node: n1, set: k135, size: 1600}
  - {at: 1021640675ns, client: loyal2, node: n1, set: k913, size: 1600}
  - {at: 1040215695ns, client: loyal1, node: n1, set: k270, size: 1600}
  - {at: 1096650060ns, client: loyal1, node: n1, set: k97, size: 1600}
faults:
  - {at: 100ms, kind: disk_snapshot, nodes: n2, for: 50ms}
  - {at: 500ms, kind: partition, for: 1100ms, groups: ["n1 n2 loyal1 loyal2", "n3 n4"]}
  - {at: 1450ms, kind: stop, nodes: n1, for: 4s}
  - {at: 1500ms, kind: bad_sector, nodes: n2}
  - {at: 2264473809ns, kind: leave, nodes: n1}
  - {at: 3497256830ns, kind: crash, nodes: n2, for: 347554179ns}
expect:
  activity: off
  availability: measured
  marks: [block_unreadable]
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
