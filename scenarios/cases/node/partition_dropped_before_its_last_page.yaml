# n1 drops a partition with two classes of keys, and its store is busy after the first removal,
# which takes all the keys. That must count as the drop, so that their absence after a restart is no
# lost write.
# proof: engine/node/holdings.c
# - has_removed_keys |= status
# + has_removed_keys = status
name: partition_dropped_before_its_last_page
duration: 5886370us
converge_within: 552s
seed_offset: 378026
cluster:
  checks_strict: false
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false, siblings: error}
  keyspaces:
    - name: second
      prefix: "mg:1"
      n: 3
      r: 2
      w: 1
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: true
      siblings: error
  partitions: 8
  vnodes: 4
  request_timeout: 270ms
  gossip_interval: 92ms
  suspect_after: 310ms
  dead_after: 210ms
  hedge_after: 7300us
  handoff_interval: 6200ms
  anti_entropy_interval: 640ms
  read_repair: true
  restart_after_halt: 1200ms
  store: {memtable: 1, cache: 1, block: 32, table: 32KiB, log_segment: 16KiB, compression: none}
  limits: {hints: 256}
  node_settings:
    - {nodes: n2, step_cost: {low: 5us, high: 350us}}
  founders: 3
network: {connection_timeout: 4s, link: {latency: {low: 5ms}}}
clients:
  - {name: a, count: 6, key_prefix: "mg:", keys: 20, context: fresh}
  - {name: b, count: 6, key_prefix: "mg:", keys: 20, context: fresh, request: {w: 1}}
operations:
  - {at: 968100us, client: a2, node: n1, read: "mg:10"}
  - {at: 2428627010ns, client: a1, node: n2, put: "mg:10", size: 100}
  - {at: 3180561038ns, client: a1, node: n1, get: "mg:10"}
  - {at: 4573ms, client: b1, node: n2, put: "mg:10", size: 100}
  - {at: 4574410us, client: a1, node: n1, delete: "mg:10"}
  - {at: 4693910us, client: a2, node: n3, set: "mg:10", size: 100}
faults:
  - {at: 570ms, kind: partition, for: 188100us, groups: [n2, n1]}
  - {at: 596ms, kind: join, nodes: n4}
  - at: 1258100us
    kind: keyspaces
    cluster: {keyspace: {n: 1, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}}
  - at: 1258640us
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "mg:1"
          n: 2
          r: 2
          w: 2
          dw: 0
          pr: 0
          pw: 2
          sloppy: true
          strict: false
  - {at: 1259840us, kind: crash, nodes: "n1 n2 n3 n4", for: 370ms, how: power}
  - at: 2425ms
    kind: link
    from: "n1 n2 n3 n4"
    to: "n2 n4"
    for: 360ms
    one_way: true
    link: {latency: {low: 2900us}}
    when: {mark: forward_repeated}
  - {at: 4689600us, kind: link, from: n2, to: "n1 n2", for: 11ms, link: {loss: 1/10}}
  - at: 5576370us
    kind: crash
    nodes: marked
    for: 310ms
    how: power
    when: {mark: gc_held_by_hint}
expect: {activity: off}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
