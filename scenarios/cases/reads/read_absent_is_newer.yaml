# A replica that holds nothing makes a read forget what others said.
#
# Made from scenarios/quorums/strict_reads.yaml.
# proof: engine/node/coordinator/read_repair.c
# - struct object received, held;
# + if (payload.size == 0 && take_merged(request, slot, payload, payload)) return READ_IS_MERGED;
# + struct object received, held;
name: read_absent_is_newer
duration: 14s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  gossip_interval: 500ms
  suspect_after: 2s
  dead_after: 4s
  request_timeout: 400ms
  handoff_interval: 0
  anti_entropy_interval: 20s
  read_repair: false
  store: {sync: always}
network:
  connection_timeout: 700ms
clients:
  - {name: writer, count: 3, node: any, rate: 150, start: 8s, keys: 8, mix: {put: 1}}
  - {name: reader, count: 4, node: any, rate: 300, start: 1s, keys: 8, mix: {read: 1}}
  - {name: stuck_a, count: 1, nodes: "pick:1", failover: false, rate: 40, start: 2s, stop: 2600ms, keys: 8, context: last, timeout: 2s, mix: {put: 1}}
  - {name: stuck_b, count: 1, nodes: "pick:2", failover: false, rate: 40, start: 4s, stop: 4600ms, keys: 8, context: last, timeout: 2s, mix: {put: 1}}
  - {name: stuck_c, count: 1, nodes: "pick:3", failover: false, rate: 40, start: 6s, stop: 6600ms, keys: 8, context: last, timeout: 2s, mix: {put: 1}}
  - {name: late, count: 4, node: any, rate: 80, start: 6700ms, keys: 300, key_prefix: "late:", mix: {put: 1, read: 1}}
faults:
  - {at: 2s, when: {mark: write_minted}, for: 1200ms, kind: partition, groups: [marked, rest]}
  - {at: 4s, when: {mark: write_minted}, for: 1200ms, kind: partition, groups: [marked, rest]}
  - {at: 6s, when: {mark: write_minted}, for: 1200ms, kind: partition, groups: [marked, rest]}
  - {at: 8s, for: 5s, kind: random, every: 200ms..600ms, lasting: 200ms..800ms, kinds: [pause, partition, cut]}
expect:
  regular_reads: checked
  monotonic_reads: checked
