# A lone node has fewer replicas than `w`, and syncs the one that it has.
#
# proof: engine/node/core/quorum.c
# - raise_to(&plan->dw, plan->w);
# + raise_to(&plan->dw, 0);
name: power_cut_of_a_lone_node
duration: 2s
cluster: {nodes: 1, partitions: 4}
disk: {unsynced: lost, sync_latency: 5ms}
clients:
  - {name: plain, count: 4, rate: 200, start: 500ms, stop: 1500ms, keys: 150, failover: false,
     mix: {set: 3, remove: 1}}
  - {name: counters, count: 2, rate: 100, start: 500ms, stop: 1500ms, key_prefix: "c:", keys: 20,
     failover: false, mix: {incr: 1}}
faults:
  - {at: 1400ms, for: 200ms, kind: crash, how: power, nodes: all}
expect:
  durability: checked
  figures: [{figure: writes_lost, at_most: 0}]
