# A busy store refused the record of the last map, and took the removal of the partition. The node
# started again as its owner, empty, and claimed to know all its writes.
name: dropped_before_its_map_is_saved
duration: 7080ms
converge_within: 5s
seed_offset: 100
cluster:
  nodes: 3
  partitions: 1
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 100ms
  request_timeout: 200ms
  read_repair: false
  handoff_interval: 0
  anti_entropy_interval: 500ms
  store: {memtable: 1, cache: 1, block: 32, table: 32KiB, log_segment: 16KiB, compression: none}
network: {link: {latency: {low: 1200us}, segment: 256}}
disk: {read_latency: {low: 4ms}, write_latency: {low: 1540us}, sync_latency: {low: 1ms}}
clients:
  - {name: client, count: 1, keys: 2000, context: last}
operations:
  - {at: 10ms, client: client1, put: k96}
  - {at: 100ms, client: client1, remove: k721}
faults:
  - {at: 100ms, kind: bit_rot, nodes: n3, bits: 40}
  - {at: 4900ms, kind: leave, nodes: n1}
expect: {convergence: off, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
