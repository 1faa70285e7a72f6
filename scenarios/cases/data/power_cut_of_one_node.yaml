# With `w: 1`, a node that is cut off has the only copies when it loses its power.
#
# proof: engine/data/keyspace_config.c
# - keyspace_take_stored_dw(&config, DW_STORED_AS_W); config.omits_dw
# + config.omits_dw
name: power_cut_of_one_node
duration: 2s
cluster: {nodes: 3, partitions: 4, keyspace: {r: 1, w: 1}}
disk: {unsynced: lost, sync_latency: 5ms}
clients:
  - {name: plain, count: 4, rate: 200, start: 500ms, stop: 1500ms, keys: 150, failover: false, nodes: n1,
     mix: {set: 3, remove: 1}}
  - {name: counters, count: 2, rate: 100, start: 500ms, stop: 1500ms, key_prefix: "c:", keys: 20,
     failover: false, nodes: n1, mix: {incr: 1}}
faults:
  - {at: 900ms, for: 800ms, kind: partition, groups: [n1, rest]}
  - {at: 1400ms, for: 200ms, kind: crash, how: power, nodes: n1}
expect:
  durability: checked
  figures: [{figure: writes_lost, at_most: 0}]
