# n4 cannot get in sync while its disk is full. It must try again as soon as it has space, or a read
# with r: 3 fails.
# proof: engine/node/node.c
# - exchange_look_at_space(node);
name: full_node_syncs_late
duration: 11585337401ns
converge_within: 266400ms
seed_offset: 762601
cluster:
  nodes: 4
  keyspace: {n: 3, r: 3, w: 2, dw: 0, pr: 2, pw: 0, sloppy: true, strict: false, siblings: error}
  keyspaces:
    - name: second
      prefix: "rf:1"
      n: 2
      r: 1
      w: 1
      dw: 0
      pr: 0
      pw: 0
      sloppy: true
      strict: false
      atomicity: best_effort
  partitions: 2
  vnodes: 4
  placement: balanced
  request_timeout: 400ms
  gossip_interval: 160ms
  suspect_after: 400ms
  dead_after: 400ms
  hedge_after: 0
  handoff_interval: 900ms
  anti_entropy_interval: 1440ms
  read_repair: true
  restart_after_halt: 700ms
  store:
    sync: interval
    sync_interval: 152ms
    log_segment: 64KiB
    memtable: 16KiB
    table: 8KiB
    cache: 16KiB
  reconnect_after: 146ms
network: {connection_timeout: 1880ms, link: {latency: {low: 14400us}}}
clients:
  - {name: a, count: 4, key_prefix: "rf:", keys: 60, context: none}
  - {name: b, count: 4, key_prefix: "rf:", keys: 60, context: fresh}
  - {name: side, count: 2, key_prefix: side, keys: 100}
  - {name: sessions, count: 3, key_prefix: sessions, keys: 20}
operations:
  - {at: 7703344767ns, client: b2, node: n1, set: "rf:6"}
  - {at: 8130960266ns, client: a1, node: n2, set: "rf:37", size: 100, ttl: 1480ms}
  - {at: 8150877886ns, client: b1, node: n4, expire: "rf:6", ttl: 920ms}
  - {at: 9417363139ns, client: sessions1, node: n4, set: sessions15, size: 200, ttl: 120ms}
  - {at: 9837636398ns, client: a4, node: n3, get: "rf:6"}
  - {at: 9851470067ns, client: sessions2, node: n4, set: sessions15, size: 200, ttl: 120ms}
faults:
  - {at: 1600ms, kind: crash, nodes: n1, for: 7885560951ns}
  - {at: 7041122949ns, kind: crash, nodes: n1, for: 64ms, how: power}
  - {at: 7357560951ns, kind: crash, nodes: n4, for: 440ms, how: kill}
  - at: 7447560951ns
    kind: disk
    nodes: "n1 n2 n3 n4"
    for: 660ms
    disk: {capacity: 4KiB, reports_free_space: true}
  - {at: 7493560951ns, kind: crash, nodes: "n1 n2 n3 n4", for: 90ms, how: power}
  - {at: 7627560951ns, kind: crash, nodes: n3, for: 30ms, how: kill}
  - {at: 7655560951ns, kind: crash, nodes: n2, for: 21ms, how: power}
  - {at: 8061560951ns, kind: crash, nodes: n2, for: 36ms, how: power}
  - {at: 8189560951ns, kind: crash, nodes: n4, for: 106ms, how: power}
  - {at: 8269560951ns, kind: crash, nodes: n1, for: 28ms, how: power}
  - {at: 8345560951ns, kind: disk, nodes: n4, for: 760ms, disk: {capacity: 4KiB}}
  - {at: 8571560951ns, kind: crash, nodes: n2, for: 38ms, how: power}
expect: {availability: checked, figures: [{figure: reads, at_least: 1}],
         activity: off, marks: [session_failed, fallback_asked, link_replaced]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
