# By default, a power cut of all nodes loses no acknowledged SET, DEL or INCR.
#
# proof: engine/data/keyspace_config.c
# - keyspace_take_stored_dw(&config, DW_STORED_AS_W); config.omits_dw
# + config.omits_dw
name: power_cut_of_all_nodes
duration: 2s
cluster: {nodes: 3, partitions: 4}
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
