# n2 is left alone, and its disk damages the range of a deleted key. Tombstone GC must leave that
# key's index entry, too: else the tombstone stays, and differs for ever from n3, which joins later.
# proof: engine/node/replica/replica_store.c
# - only_copy_is_here(node, place)) return status;
# + only_copy_is_here(node, place)) return STORE_ABSENT;
name: lone_damaged_replica_gets_another
seed_offset: 681026
duration: 5372820us
converge_within: 4m
cluster:
  checks_strict: false
  nodes: 5
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  keyspaces:
    - name: second
      prefix: "gp:1"
      n: 2
      r: 1
      w: 2
      dw: 0
      pr: 1
      pw: 2
      sloppy: false
      strict: true
  partitions: 1
  vnodes: 16
  request_timeout: 350ms
  gossip_interval: 100ms
  suspect_after: 660ms
  dead_after: 290ms
  reconnect_after: 67ms
  handoff_interval: 280ms
  anti_entropy_interval: 1s
  read_repair: false
  restart_after_halt: 150ms
  store:
    sync: interval
    sync_interval: 47ms
    log_segment: 16KiB
    memtable: 2048
    table: 8KiB
    cache: 2048
    block: 2048
    compression: none
  founders: 2
  limits: {repair_rate: 1MiB}
network: {connection_timeout: 510ms, link: {latency: {low: 35ms}}}
disk:
  unsynced: lost
  sync_latency: {low: 7200us}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
clients:
  - {name: a, count: 6, key_prefix: "gp:", keys: 20, context: fresh}
  - {name: b, count: 6, timeout: 18ms, key_prefix: "gp:", keys: 20, context: none}
operations:
  - {at: 203525us, client: a1, node: n2, read: "gp:17"}
  - {at: 316790us, client: a2, node: n2, delete: "gp:5"}
  - {at: 364902us, client: b5, node: n1, put: "gp:10", size: 400}
  - {at: 596866752ns, client: a2, node: n1, put: "gp:10", size: 8192}
  - {at: 669615714ns, client: a1, node: n2, put: "gp:3", size: 400}
faults:
  - {at: 414890us, kind: join, nodes: n3}
  - at: 459160us
    kind: keyspaces
    cluster: {keyspace: {n: 2, r: 1, w: 1, dw: 0, pr: 0, pw: 1, sloppy: true, strict: false}}
  - {at: 522820us, kind: leave, nodes: "n1 n2"}
  - {at: 692ms, kind: disk_snapshot, nodes: n5, for: 181900us}
  - {at: 1057ms, kind: crash, nodes: n2, for: 403400us, how: power}
  - {at: 1522820us, kind: partition, for: 3750ms, groups: [n2, n3], one_way: true}
  - at: 1651530us
    kind: crash
    nodes: marked
    for: 380ms
    how: power
    when: {mark: compaction_installed, delay: 580us}
  - {at: 3036ms, kind: bit_rot, nodes: n2, bits: 4}
  - {at: 3139330us, kind: crash, nodes: "n1 n2 n3 n4 n5", for: 220ms, how: kill}
  - at: 3551ms
    kind: crash
    nodes: marked
    for: 270580us
    how: kill
    when: {mark: query_failed, delay: 360us}
  - at: 3552330us
    kind: crash
    nodes: n1
    for: 1500us
    how: kill
    when: {mark: compaction_installing}
expect: {sample_every: 78ms, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
