# Bit rot takes a node's cluster map in the middle of a move. The node must take no write by an
# older map before it has met a member.
# proof: engine/node/peers/gate.c
# - && !has_unchecked_map(node)
name: write_by_a_damaged_map
seed_offset: 18
duration: 2169ms
converge_within: 200760ms
cluster:
  nodes: 2
  founders: 1
  keyspace: {n: 1, r: 1, w: 1, sloppy: false, dw: 0}
  node_settings: []
  partitions: 2
  request_timeout: 115ms
  gossip_interval: 59ms
  suspect_after: 235ms
  dead_after: 561ms
  reconnect_after: 10ms
  handoff_interval: 141ms
  anti_entropy_interval: 346ms
  read_repair: true
  store: {sync: always, memtable: 16KiB, log_segment: 16KiB}
network: {link: {latency: {low: 40ms}}}
disk:
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
  write_latency: {low: 50us}
clients:
  - {name: flow, count: 1, key_prefix: kf}
operations:
  - {at: 2168ms, client: flow1, set: kf8}
faults:
  - {at: 16ms, kind: stop, nodes: "n1 n2", for: 10ms}
  - {at: 28ms, kind: bit_rot, nodes: n1}
  - {at: 30ms, kind: join, nodes: n2}
  - {at: 2070ms, kind: stop, nodes: "n1 n2", for: 100ms}
expect: {activity: off, figures: [{figure: writes, at_most: 0}]}
reaches:
  - {figure: writes_refused, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
