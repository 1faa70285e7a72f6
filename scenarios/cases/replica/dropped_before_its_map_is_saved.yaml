# A busy store refused the record of the last map, and took the removal of the partition. The node
# started again as its owner, empty, and claimed to know all its writes.
# proof: mark partition_drop_failed
name: dropped_before_its_map_is_saved
seed_offset: 20
duration: 9100ms
cluster:
  nodes: 3
  partitions: 1
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  gossip_interval: 100ms
  request_timeout: 200ms
  handoff_interval: 0
  anti_entropy_interval: 500ms
  store: {memtable: 1KiB, log_segment: 16KiB}
disk: {write_latency: 1ms, sync_latency: 30ms}
clients: [{count: 4, node: any, keys: 20, rate: 60, value_size: 1100, mix: {set: 1}}]
faults:
  - {at: 1600ms, kind: leave, nodes: n1}
  - {at: 1600ms, for: 100ms, kind: crash, how: kill, nodes: marked,
     when: {mark: partition_dropped, delay: 2ms}}
expect: {activity: off, marks: [partition_drop_failed]}
