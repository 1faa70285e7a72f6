# A write that met a newer one is acknowledged where it stands.
# proof: engine/node/coordinator/write_order.c
# - return request->write.newer.value != 0 && request->put.stage == STAGE_EXPOSED &&
# + return request->round.quorum.n == 0 && request->put.stage == STAGE_EXPOSED &&
# scenario: topology/rolling_restart quorums/delayed_writes by regular_reads replica_monotone
#   lost_writes write_order
name: order_newer_ignored
duration: 1783380403ns
converge_within: 60s
cluster:
  partitions: 64
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  request_timeout: 500ms
  gossip_interval: 200ms
  suspect_after: 2s
  dead_after: 2s
  anti_entropy_interval: 1s
  node_settings:
    - {nodes: n1, clock: {offset: 3s}}
    - {nodes: n2, clock: {offset: -3s}}
  store: {log_segment: 256KiB, compression: none}
network: {connection_timeout: 30s, link: {latency: {low: 300us}}}
clients:
  - {name: writer, count: 16, timeout: 700ms, keys: 300}
  - {name: deleter, count: 2, keys: 300}
  - {name: wanderer, count: 4, in_flight: 1024, timeout: 700ms, key_prefix: "hot:", keys: 12}
operations:
  - {at: 1607174686ns, client: wanderer2, node: n5, remove: "hot:4"}
  - {at: 1626109410ns, client: wanderer2, node: n3, remove: "hot:4"}
  - {at: 1642283507ns, client: wanderer2, node: n4, set: "hot:4", size: 13288}
faults:
  - {at: 1596161874ns, kind: pause, nodes: n1, for: 152466028ns}
  - {at: 1643510367ns, kind: pause, nodes: n3, for: 107870036ns}
expect: {activity: off, marks: [session_repaired, forward_hedged, write_hedged]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 3}
