# The only replica of a key loses its disk while the other member is down. It cannot check an
# earlier context, and rightly refuses the write.
# proof: harness/judge/oracles/reachable_quorum.c
# - can_check_context(need, request->write) &&
name: context_at_an_unconfirmed_node
duration: 4204ms
converge_within: 254400ms
seed_offset: 64587
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 2
  keyspace: {n: 1, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false, siblings: error}
  partitions: 4
  vnodes: 16
  request_timeout: 400ms
  gossip_interval: 178ms
  suspect_after: 500ms
  dead_after: 740ms
  reconnect_after: 24ms
  hedge_after: 0
  handoff_interval: 240ms
  anti_entropy_interval: 1240ms
  read_repair: false
  restart_after_halt: 420ms
  store: {sync: always, sync_interval: 1980ms, log_segment: 64KiB, memtable: 16KiB, log_spares: 0}
network: {connection_timeout: 860ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: b, count: 1, key_prefix: "cs:", context: last}
operations:
  - {at: 100ms, client: b1, node: n2, put: "cs:10"}
  - {at: 4200ms, client: b1, put: "cs:10"}
faults:
  - {at: 301ms, kind: crash, nodes: n2, for: 3904ms}
  - {at: 301ms, kind: disk_wipe, nodes: n1, for: 1ms}
expect: {activity: off, marks: [member_declared_dead, member_suspected]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
