# A fallback counts for `w` only when it has synced its hint.
#
# proof: engine/node/core/quorum.c
# - raise_to(&plan->dw, plan->w);
# + raise_to(&plan->dw, 1);
name: power_cut_of_a_fallback
duration: 2s
cluster: {nodes: 5, partitions: 8, gossip_interval: 50ms, suspect_after: 200ms}
disk: {unsynced: lost, sync_latency: 5ms}
clients:
  - {name: plain, count: 4, rate: 200, start: 500ms, stop: 1500ms, keys: 150, failover: false, nodes: n1 n2,
     mix: {set: 3, remove: 1}}
  - {name: counters, count: 2, rate: 100, start: 500ms, stop: 1500ms, key_prefix: "c:", keys: 20,
     failover: false, nodes: n1 n2, mix: {incr: 1}}
faults:
  - {at: 600ms, for: 1100ms, kind: partition, groups: [n1 n2, rest]}
  - {at: 1400ms, for: 200ms, kind: crash, how: power, nodes: n1 n2}
expect:
  durability: checked
  figures: [{figure: writes_lost, at_most: 0}]
  marks: [write_acknowledged_by_hints]
