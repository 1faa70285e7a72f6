# A replica that holds nothing makes a read forget what others said.
#
# Made by dunlin-sim shrink from scenarios/quorums/strict_reads.yaml, seed 3. It failed by
# regular_reads: a read of k4 that began at 8.609390 s gave nothing and missed write #1, which an
# earlier read had shown at 6.500720 s
# proof: engine/node/coordinator/read_repair.c
# - struct object received, held;
# + if (payload.size == 0 && take_merged(request, slot, payload, payload)) return READ_IS_MERGED;
# + struct object received, held;
name: read_absent_is_newer
seed_offset: 199
duration: 8617ms
converge_within: 60s
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true, dw: 0}
  gossip_interval: 500ms
  suspect_after: 2s
  dead_after: 4s
  request_timeout: 200ms
  handoff_interval: 0
  anti_entropy_interval: 20s
  read_repair: false
  store:
    sync: always
    compression: none
    log_segment: 256KiB
    memtable: 128
    cache: 128
    block: 128
  partitions: 2
network: {connection_timeout: 700ms}
clients:
  - {name: reader, count: 2, in_flight: 1024, keys: 8}
  - {name: stuck_a, count: 1, in_flight: 4096, timeout: 2s, keys: 8, context: last}
operations:
  - {at: 900ms, client: stuck_a1, node: n1, put: k4, size: 102400}
  - {at: 8465ms, client: reader2, node: n3, read: k4}
  - {at: 8601ms, client: reader1, node: n3, read: k4}
  - {at: 8609ms, client: reader1, node: n1, read: k4}
faults:
  - at: 600ms
    kind: partition
    for: 7500ms
    groups: [marked, "n3 n2 n1"]
    when: {mark: write_minted}
expect:
  regular_reads: checked
  monotonic_reads: checked
  activity: off
  marks: [write_in_doubt, read_repairs, read_repairs_first]
disk: {write_latency: {low: 54ms}, read_latency: {low: 100us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: reads, at_least: 3}
  - {figure: flushes, at_least: 1}
