# A read fails for a lost only copy, which the operator gives up at that very moment. `status` had
# told of the loss.
name: status_misses_refused_reads
duration: 26440794059ns
converge_within: 399s
seed_offset: 998398
cluster:
  clock_bound: 0
  node_settings: [{nodes: all, old_program: true, old_version: 10}]
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true, siblings: error}
  partitions: 2
  vnodes: 16
  request_timeout: 1s
  gossip_interval: 475ms
  suspect_after: 750ms
  dead_after: 2550ms
  hedge_after: 145ms
  handoff_interval: 650ms
  anti_entropy_interval: 3650ms
  read_repair: false
  restart_after_halt: 1900ms
  store:
    sync: interval
    sync_interval: 1400ms
    log_segment: 16KiB
    memtable: 1KiB
    cache: 0
    table: 4KiB
    block: 512
  log_level: info
  reconnect_after: 80ms
  fixed_limits: {block_waiters: 2}
  founders: 2
network: {connection_timeout: 8s, link: {latency: {low: 1ms, high: 20ms}}}
disk:
  unsynced: lost
  sync_latency: {low: 580us}
  write_latency: {low: 5248us}
  read_latency: {low: 5500us}
clients:
  - {name: a, count: 4, key_prefix: "zo:", keys: 4, context: last}
  - {name: b, count: 3, key_prefix: "zo:", keys: 4, context: none}
  - {name: side, count: 6, key_prefix: side, keys: 100}
operations:
  - {at: 1041019955ns, client: side3, node: n3, set: side2}
  - {at: 1456576599ns, client: a2, node: n2, set: "zo:2", size: 725}
  - {at: 2677830603ns, client: side4, node: n3, remove: side2}
  - {at: 2690398262ns, client: side2, node: n2, remove: side2}
  - {at: 3413896953ns, client: a1, node: n2, set: "zo:2", size: 38161}
  - {at: 3464346953ns, client: a1, node: n2, set: "zo:1", size: 6132}
  - {at: 3491288785ns, client: side4, node: n1, set: side2, size: 2288}
  - {at: 3851442259ns, client: a4, node: n2, set: "zo:1", size: 25218}
  - {at: 3904091749ns, client: side6, node: n2, set: side2, size: 1967}
  - {at: 3914091749ns, client: a3, node: n2, get: "zo:1"}
  - {at: 4824006160ns, client: a1, node: n1, get: "zo:2"}
  - {at: 5022942447ns, client: side5, node: n2, set: side2, size: 387619}
  - {at: 11575713365ns, client: a3, node: n2, get: "zo:1"}
faults:
  - {at: 3625742259ns, kind: bad_sector, nodes: n2, files: table}
  - {at: 3714742259ns, kind: bad_sector, nodes: n2, files: log}
  - {at: 3751442259ns, kind: leave, nodes: n1}
  - at: 4340938426ns
    kind: link
    from: "n1 n2 n3"
    to: "n1 n2"
    for: 500ms
    one_way: true
    link: {flip: 1/4}
  - {at: 4606058426ns, kind: slow, nodes: n1, for: 1100ms, step_cost: {low: 22ms}}
  - {at: 4860938426ns, kind: checkpoint, nodes: n2}
  - {at: 7930794059ns, kind: join, nodes: n3}
  - {at: 8190938426ns, kind: slow, nodes: n1, for: 85ms, step_cost: {low: 21500us}}
expect: {sample_every: 210ms, availability: off, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
