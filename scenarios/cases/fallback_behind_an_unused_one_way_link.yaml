# Heartbeats still arrive, so a node finds a link blocked only when it uses it. Gossip has yet to
# use the links to two fallbacks.
name: fallback_behind_an_unused_one_way_link
duration: 1400ms
converge_within: 120s
cluster:
  nodes: 9
  keyspace: {n: 2, r: 1, w: 2, sloppy: true}
  keyspaces: []
  node_settings: []
  partitions: 1
  request_timeout: 200ms
  gossip_interval: 90ms
  suspect_after: 203ms
  dead_after: 164ms
  reconnect_after: 133ms
  handoff_interval: 343ms
  anti_entropy_interval: 251ms
  read_repair: false
  store: {sync: interval, memtable: 2KiB, block: 256, log_segment: 16KiB}
network: {connection_timeout: 1296ms, link: {latency: {low: 300us}}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1s, client: client1, node: n8, set: k32}
faults:
  - at: 200ms
    kind: partition
    for: 1200ms
    groups: ["n8 n9", "n1 n2 n3 n4 n5 n6 n7"]
    one_way: true
expect: {activity: off}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
