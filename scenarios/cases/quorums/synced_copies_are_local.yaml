# With `w: local`, synced copies in another data centre do not replace those of the own one.
#
# proof: engine/node/core/quorum.c
# - plan->centres.must_sync = true;
# + plan->centres.must_sync = false;
name: synced_copies_are_local
duration: 2s
cluster:
  nodes: 6
  partitions: 4
  keyspace: {n: {east: 3, west: 3}, r: local, w: local}
  node_settings:
    - {nodes: n1..n3, datacentre: east, disk: {sync_latency: 50ms}}
    - {nodes: n4..n6, datacentre: west}
network: {datacentres: [{from: east, to: west, link: {latency: 2ms}}]}
disk: {unsynced: lost, sync_latency: 5ms}
clients:
  - {name: plain, count: 4, rate: 200, start: 500ms, stop: 1500ms, keys: 150, failover: false, nodes: n1..n3,
     mix: {set: 3, remove: 1}}
  - {name: counters, count: 2, rate: 100, start: 500ms, stop: 1500ms, key_prefix: "c:", keys: 20,
     failover: false, nodes: n1..n3, mix: {incr: 1}}
faults:
  - {at: 1400ms, for: 200ms, kind: crash, how: power, nodes: all}
expect:
  durability: checked
  figures: [{figure: writes_lost, at_most: 0}]
