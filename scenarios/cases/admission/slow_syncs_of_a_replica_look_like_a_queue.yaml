# A coordinator knew only the time of its own syncs. When it needed a replica whose syncs were slow,
# it took their time for a queue, and refused a light load.
# proof: engine/node/coordinator/admission/admission.c
# - ticket->lane->told_sync = reply->sync_time;
# + ticket->lane->told_sync = 0;
name: slow_syncs_of_a_replica_look_like_a_queue
duration: 30s
converge_within: 10m
cluster: {nodes: 3, partitions: 16}
clients:
  - {name: small, start: 1s, count: 6, nodes: n1, key_prefix: small, rate: 10, keys: 30,
     mix: {get: 2, incr: 2, reset: 1, remove: 1}}
  - {name: large, start: 1s, count: 6, nodes: n1, key_prefix: large, rate: 3, keys: 10,
     value_size: 8KiB, values: random, mix: {get: 1, set: 2}}
faults:
  - {at: 5s, kind: disk, nodes: n3,
     disk: {sync_latency: 700ms, write_latency: 20ms, read_latency: 20ms}}
  - {at: 20s, kind: stop, nodes: n2, for: 5s}
expect:
  objectives:
    - {clients: small, at_least: 99%}
    - {clients: large, at_least: 99%}
