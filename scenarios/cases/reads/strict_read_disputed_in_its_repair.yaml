# A strict read with r: 1 is already repairing when n1, whose tree is wrong, answers that the value
# was deleted. n1 must be asked to verify its leaf. Otherwise such reads are refused until the next
# scrub, while status says that nothing is stopped.
# proof: engine/node/coordinator/read_round.c
# - READ_IS_DISPUTED && request->phase != REQUEST_ANSWERED
# + READ_IS_DISPUTED && request->phase == REQUEST_COLLECTING
name: strict_read_disputed_in_its_repair
duration: 17170868426ns
converge_within: 327s
seed_offset: 457324
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3, dw: 0, pr: 1, pw: 0, sloppy: false, strict: true}
  partitions: 2
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 320ms
  suspect_after: 1200ms
  dead_after: 2300ms
  reconnect_after: 135ms
  hedge_after: 310ms
  handoff_interval: 1200ms
  anti_entropy_interval: 2450ms
  read_repair: false
  restart_after_halt: 265ms
  store: {sync: never, sync_interval: 600ms, log_segment: 16KiB, memtable: 2KiB}
  scrub_interval: 6s
network: {connection_timeout: 9s, link: {latency: {low: 7ms}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
clients:
  - {name: a, count: 3, key_prefix: "nl:", keys: 4, context: fresh}
  - {name: b, count: 3, key_prefix: "nl:", keys: 4, context: fresh}
  - {name: side, count: 2, key_prefix: side, keys: 100}
operations:
  - {at: 500ms, client: side1, node: n2, set: side0, size: 100}
  - {at: 2936574917ns, client: side2, node: n2, set: side3, size: 100}
  - {at: 2975264573ns, client: side1, node: n2, remove: side0}
  - {at: 3441625282ns, client: side1, node: n2, set: side2, size: 12835}
faults:
  - at: 1904ms
    kind: crash
    nodes: marked
    for: 320ms
    how: power
    when: {mark: started_empty, delay: 5500us}
  - {at: 7085318426ns, kind: suspend, nodes: n3, for: 400us}
  - {at: 7165868426ns, kind: crash, nodes: n1, for: 240ms, how: power}
  - {at: 9080868426ns, kind: stalled_readers, nodes: n2, for: 5500ms}
  - {at: 9970868426ns, kind: wrong_tree, nodes: n1, for: 6500ms}
  - {at: 10120868426ns, kind: stalled_readers, nodes: n1, for: 5s}
  - {at: 11170868426ns, kind: audit}
expect: {activity: off, marks: [read_disputed]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
