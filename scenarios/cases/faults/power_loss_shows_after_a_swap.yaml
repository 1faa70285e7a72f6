# What a power loss had taken showed only when the swapped disk was back, and seemed too old by
# then.
# proof: harness/faults/injector_actions.c
# - injector->disk_of[left] != left, now
# + false, now
# proof: harness/faults/injector_actions.c
# - injector->disk_of[right] != right, now
# + false, now
name: power_loss_shows_after_a_swap
duration: 2801ms
converge_within: 33m
cluster: {nodes: 4, store: {log_segment: 64KiB, memtable: 2048}, keyspace: {dw: 0}, partitions: 64}
network: {link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: flow, count: 1, key_prefix: kf}
operations:
  - {at: 400ms, client: flow1, set: kf9}
  - {at: 400ms, client: flow1, set: kf9}
faults:
  - {at: 1200ms, kind: disk_swap, nodes: "n3 n4"}
  - {at: 2800ms, kind: restore, nodes: "n1 n2 n3 n4", for: 100ms}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
