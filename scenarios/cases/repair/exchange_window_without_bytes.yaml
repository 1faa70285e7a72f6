# So many entries of an exchange are under way at once, however slow the link is.
#
# Made by dunlin-sim shrink from scenarios/load/room_beside_exchange.yaml, seed 2. It failed by
# figures: reads_failed of the run is 1, and at most 0 is expected
# proof: engine/node/repair/anti_entropy_entries.c
# - !pace_has_room(&exchange->pace, exchange->bytes_in_flight)
# + false
# proof: engine/node/repair/anti_entropy_fetch.c
# - pace_bytes(&exchange->pace)
# + PACE_BYTES_MAX
name: exchange_window_without_bytes
duration: 2664ms
converge_within: 100s
cluster:
  nodes: 2
  keyspace: {w: 1, sloppy: false, dw: 0}
  request_timeout: 1s
  anti_entropy_interval: 3s
  node_settings:
    - {nodes: n1, datacentre: a}
    - {nodes: n2, datacentre: b}
  partitions: 64
network: {datacentres: [{from: a, to: b, link: {bandwidth: 100KiB}}]}
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1, key_prefix: small}
operations:
  - {at: 100ms, client: writer1, set: k86, size: 32768}
  - {at: 100ms, client: writer1, set: k87, size: 32768}
  - {at: 100ms, client: writer1, set: k85, size: 32768}
  - {at: 100ms, client: writer1, set: k88, size: 32768}
  - {at: 100ms, client: writer1, set: k91, size: 32768}
  - {at: 2650ms, client: reader1, read: small2}
faults:
  - {at: 100ms, kind: crash, nodes: n2, for: 3ms}
expect: {figures: [{figure: reads_failed, at_most: 0}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 5}
  - {figure: restarts, at_least: 1}
