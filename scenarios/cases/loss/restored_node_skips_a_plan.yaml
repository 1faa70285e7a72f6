# A restored node is down while a change is planned and committed, and takes a hint before the new
# map. It reported a loss, although no replica had changed yet.
# proof: engine/node/replica/loss/divergence.c
# - if (!has_missed_streaming(node, next, partition))
# + if (next->version <= node->map + 1 || next->partitions[partition].since <= node->map)
name: restored_node_skips_a_plan
seed_offset: 1
duration: 58ms
converge_within: 180s
cluster:
  nodes: 8
  founders: 8
  node_settings:
    - {nodes: "n1..n3 n8", datacentre: us}
    - {nodes: n4..n6, datacentre: eu}
    - {nodes: n7, datacentre: arbiter}
  keyspace: {n: {us: 2, eu: 1}}
  keyspaces:
    - {name: a, prefix: k1, n: {us: 2}, strict: true}
    - {name: b, prefix: u, linearizable: false, n: {us: 2, eu: 1}}
  partitions: 16
  request_timeout: 442ms
  gossip_interval: 172ms
  suspect_after: 917ms
  dead_after: 1737ms
  handoff_interval: 1095ms
  anti_entropy_interval: 1655ms
  read_repair: true
  store: {sync: always, log_segment: 64KiB, memtable: 8KiB}
network: {link: {latency: {low: 300us}}}
clients:
  - {name: client_b, count: 1, key_prefix: u}
operations:
  - {at: 55ms, client: client_b1, incr: u0}
faults:
  - {at: 10ms, kind: checkpoint, nodes: "n1 n2 n3 n4 n5 n6 n7 n8"}
  - {at: 55ms, kind: restore, nodes: n3, for: 4ms}
  - {at: 55ms, kind: keyspaces, cluster: {keyspaces: [{name: a, prefix: k1, n: {us: 2, eu: 1}}]}}
expect: {activity: off, marks: [rollback_noticed, map_skipped]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
