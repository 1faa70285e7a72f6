# A strict local read shows a write that is in doubt, while a partition hides from its data centre
# that the replicas move to another. The guarantees say that a later read may miss that write.
# proof: harness/judge/record/key_promises.c
# - loses |= had && !has;
# + loses |= had && !has && false;
name: local_read_as_its_centre_is_left
duration: 900200us
seed_offset: 565918
cluster:
  checks_strict: false
  nodes: 6
  founders: 6
  keyspace: {n: {east: 2}, sloppy: false, strict: true, r: local, w: local, dw: 0}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n2", datacentre: east}
  partitions: 1
  request_timeout: 104ms
  gossip_interval: 65ms
  suspect_after: 231ms
  dead_after: 274ms
  handoff_interval: 0
  anti_entropy_interval: 500ms
  read_repair: false
  store:
    sync: always
    log_segment: 256KiB
    memtable: 256
    cache: 256
    block: 256
    compression: none
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 2ms, high: 15ms}}}
  link: {latency: {low: 300us}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: loyal, count: 1, nodes: n1}
operations:
  - {at: 600ms, client: loyal1, set: k0}
  - {at: 800ms, client: loyal1, put: k0}
  - {at: 900ms, client: loyal1, get: k0}
faults:
  - {at: 100ms, kind: keyspaces, cluster: {keyspace: {n: {west: 3}, r: each, w: each}}}
  - {at: 480ms, kind: partition, for: 400ms, groups: ["n1 n2 loyal1", "n3 n4 n5 n6"]}
expect:
  activity: off
  availability: measured
  marks: [session_repaired, read_quorum_each, read_out_of_sync]
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
