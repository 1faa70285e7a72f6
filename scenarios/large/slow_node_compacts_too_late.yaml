# On n2, whose processor is slow, each read of a compaction queues behind those of anti-entropy,
# whose scans miss the tiny cache. Level 0 reaches its limit, and the store takes repairs only
# between compactions. That takes over half an hour of virtual time, but must end.
name: slow_node_compacts_too_late
proves: a slow node with a tiny cache is repaired in the end
seed_offset: 103
cluster:
  nodes: 7
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n2, step_cost: {low: 25us, high: 5500us}}
    - {nodes: n1, clock: {offset: 22s}}
  keyspace:
    n: {east: 2, west: 3}
    r: local
    w: 2
    dw: 0
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    siblings: winner
  partitions: 4
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 460ms
  suspect_after: 1150ms
  dead_after: 1050ms
  reconnect_after: 90ms
  hedge_after: 0
  handoff_interval: 750ms
  anti_entropy_interval: 1550ms
  read_repair: false
  restart_after_halt: 750ms
  store:
    sync: never
    sync_interval: 205ms
    log_segment: 16KiB
    memtable: 1KiB
    table: 512
    block: 128
    cache: 16KiB
  fixed_limits: {compaction_piece: 1KiB, table_index: 32}
  limits: {hints: 256, inline_value: 2KiB, row_cache: 0}
  flow_control: true
  founders: 5
clients:
  - name: a
    count: 5
    key_prefix: "au:"
    keys: 12
    context: fresh
    mix: {set: 3, expire: 4, persist: 1, getex: 2, get: 2, pttl: 1}
    failover: true
    think_time: {low: 5ms, high: 1700ms}
    ttl: 850ms
    stop: 37s
  - name: b
    count: 5
    key_prefix: "au:"
    keys: 12
    context: fresh
    timeout: 16s
    mix: {set: 3, expire: 4, persist: 1, getex: 2, get: 2, pttl: 1}
    failover: false
    think_time: {low: 5ms, high: 1700ms}
    ttl: 650ms
    stop: 37s
  - name: side
    count: 2
    node: any
    key_prefix: side
    keys: 100
    distribution: fresh
    mix: {set: 4, remove: 1, get: 2}
    think_time: {low: 300ms}
    stop: 37s
  - name: busy
    count: 3
    node: any
    key_prefix: busy
    keys: 150
    value_size: 120
    values: random
    mix: {set: 6, get: 2, remove: 1}
    think_time: {low: 190ms}
    stop: 37s
  - {name: walker, node: any, keys: 1, mix: {scan: 1, keys: 2}, think_time: {low: 700ms}, stop: 37s}
  - name: sessions
    count: 3
    node: any
    key_prefix: sessions
    keys: 20
    value_size: 200
    ttl: 265ms
    mix: {set: 4, expire: 2, remove: 1}
    think_time: {low: 495ms}
    stop: 37s
network: {connection_timeout: 2700ms, link: {latency: {low: 12500us}}}
disk: {sync_latency: {low: 5ms, high: 50ms}, unsynced: lost}
faults:
  - {at: 5s, when: {mark: expiry_cutoff_passed}, kind: clock_step, nodes: marked, by: -3s}
  - {at: 6s, for: 16s, kind: crash, nodes: random}
  - {at: 7190ms, kind: join, nodes: n7}
  - {at: 10615ms, kind: replace, from: n3, to: n6}
  - {at: 17425ms, kind: link, to: all, from: all, for: 1800ms, link: {loss: 1/16}}
  - {at: 17565ms, kind: link, from: n1, to: all, for: 270ms, link: {flip: 1/4}}
  - {at: 17575ms, kind: cut, to: all, from: random}
  - {at: 17870ms, kind: cut, to: all, from: random}
  - {at: 17930ms, kind: disk, nodes: all, for: 650ms, disk: {sync_latency: {low: 1850ms}}}
  - {at: 17945ms, kind: bit_rot, nodes: n1, files: table, bits: 4}
  - {at: 18335ms, kind: disk, nodes: n1, for: 120ms, disk: {capacity: 64KiB}}
  - {at: 18370ms, kind: cut, to: all, from: random}
  - {at: 18480ms, kind: link, to: n2, from: n3, for: 550ms, link: {flip: 1/4}}
  - {at: 18515ms, kind: bad_sector, nodes: n1}
  - {at: 18535ms, kind: datacentre_outage, for: 110ms, how: kill, datacentre: west}
  - {at: 18655ms, kind: link, to: all, from: all, for: 305ms, link: {loss: 1/16}}
  - {at: 18665ms, kind: bad_sector, nodes: n1}
  - {at: 18730ms, kind: bit_rot, nodes: n1, files: log, bits: 20}
  - {at: 19080ms, kind: disk, nodes: n1, for: 100ms, disk: {sync_latency: {low: 4850ms}}}
  - at: 19920ms
    kind: disk
    nodes: all
    for: 3200ms
    disk: {capacity: 4KiB, reports_free_space: true}
  - {at: 20025ms, kind: cut, from: random, to: all}
  - {at: 20095ms, kind: disk, nodes: n3, for: 900ms, disk: {write_latency: {low: 390ms}}}
  - {at: 20460ms, kind: cut, to: all, from: random}
  - {at: 20685ms, kind: crash, nodes: n4, for: 1300ms, how: power}
  - {at: 21120ms, kind: clock_step, nodes: n4, by: -1s}
  - {at: 21385ms, kind: datacentre_outage, for: 750ms, how: power, datacentre: west}
  - {at: 21390ms, kind: datacentre_outage, for: 290ms, how: power, datacentre: west}
  - {at: 21465ms, kind: cut, to: all, from: random}
  - {at: 21555ms, kind: bad_sector, nodes: n1}
  - {at: 21670ms, kind: bit_rot, nodes: n1, files: table, bits: 8}
  - {at: 21680ms, kind: disk, nodes: n1, for: 950ms, disk: {capacity: 64KiB}}
  - {at: 21890ms, kind: disk, nodes: n1, for: 285ms, disk: {sync_latency: {low: 465ms}}}
  - {at: 22090ms, kind: link, from: all, to: all, for: 200ms, one_way: true, link: {loss: 1/16}}
  - {at: 22810ms, kind: cut, from: random, to: all}
  - {at: 22920ms, kind: clock_step, nodes: all, by: -54ms}
  - {at: 23125ms, kind: disk, nodes: "n3 n1", for: 6s, disk: {capacity: 4KiB}}
  - {at: 23275ms, kind: disk, nodes: n5, for: 750ms, disk: {sync_latency: {low: 2350ms}}}
  - {at: 23705ms, kind: disk, nodes: n1, for: 750ms, disk: {sync_latency: {low: 450ms}}}
  - {at: 23945ms, kind: cut, to: all, from: random}
  - {at: 24015ms, kind: disk, nodes: n4, for: 490ms, disk: {write_latency: {low: 1200ms}}}
  - {at: 24515ms, kind: cut, to: all, from: random}
  - {at: 24870ms, kind: stalled_readers, nodes: n2, for: 2900ms}
  - {at: 25005ms, kind: link, from: all, to: all, for: 1150ms, one_way: true, link: {loss: 1/16}}
  - {at: 25320ms, kind: cut, to: all, from: random}
  - {at: 25475ms, kind: cut, from: random, to: all}
  - {at: 25665ms, kind: crash, nodes: "n3 n1", for: 85ms, how: kill}
  - {at: 25915ms, kind: datacentre_outage, for: 385ms, how: power, datacentre: east}
  - {at: 25920ms, kind: cut, from: random, to: all}
  - {at: 26050ms, kind: cut, to: all, from: random}
  - {at: 26205ms, kind: link, to: n1, from: n5, for: 65ms, link: {flip: 1/4}}
  - {at: 26315ms, kind: checkpoint, nodes: all}
  - {at: 26560ms, kind: disk, nodes: n3, for: 95ms, disk: {refusal: 1/2}}
  - {at: 26575ms, kind: disk, nodes: n4, for: 1950ms, disk: {capacity: 4KiB}}
  - {at: 37s, kind: audit}
duration: 39s
spelling: scripts
converge_within: 273s
expect: {progress_suffices: true, activity: off}
