# A write that the disk began during a fault outlasts that fault, and the stop has to wait for it.
# The fault of n2 ends before n2 is started again, and that of n3 lasts to the end.
# proof: harness/faults/injector.c
# - completion = world_last_completion(injector->world, node)
# + completion = world_now(injector->world)
name: stop_waits_for_a_hung_write
duration: 2s
cluster: {nodes: 3, request_timeout: 1s, keyspace: {dw: 0}}
clients:
  - {count: 1, nodes: n1, rate: 50, stop: 500ms, mix: {set: 1}}
faults:
  - {at: 1s, for: 300ms, kind: disk, nodes: n2, disk: {write_latency: 25s}}
  - {at: 1s, kind: disk, nodes: n3, disk: {write_latency: 25s}}
  - {at: 1100ms, for: 500ms, kind: stop, nodes: n2 n3}
expect:
  marks: [drain_begun, flush_begun]
