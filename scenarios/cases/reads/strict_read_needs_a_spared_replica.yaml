# n3 leaves a replica that is behind out of a strict read, since a fallback could make up W. But the
# read writes back to replicas alone, so it must ask that one after all, and succeed.
# proof: engine/node/coordinator/coordinator_get.c
# - !read_round_ask_spared(node, request)
# + false
# proof: engine/node/coordinator/coordinator_get.c
# - spared_check_none(node, request);
name: strict_read_needs_a_spared_replica
duration: 2s
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 2, r: 1, strict: true, dw: 0, sloppy: true}
  partitions: 8
  request_timeout: 400ms
  gossip_interval: 120ms
clients:
  - {name: readers, count: 100, nodes: n3, keys: 20, start: 900ms, stop: 1500ms,
     think_time: 5ms..100ms, mix: {get: 1}}
  - {name: writer, nodes: n3, keys: 20, start: 300ms, stop: 800ms, mix: {set: 1}}
faults:
  - {at: 1s, for: 500ms, kind: link, from: n3, to: n1, link: {latency: 70ms}}
expect:
  marks: [slow_replica_spared]
  figures:
    - {figure: reads_failed, at_most: 0}
