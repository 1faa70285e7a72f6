# So many entries of an exchange are under way at once, however slow the link is.
#
# Made from scenarios/load/room_beside_exchange.yaml.
# proof: engine/node/repair/anti_entropy_entries.c
# - !pace_has_room(&exchange->pace, exchange->bytes_in_flight)
# + false
# proof: engine/node/repair/anti_entropy_fetch.c
# - pace_bytes(&exchange->pace)
# + PACE_BYTES_MAX
name: exchange_window_without_bytes
duration: 30s
converge_within: 100s
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 1, sloppy: false}
  request_timeout: 1s
  handoff_interval: 0
  anti_entropy_interval: 3s
  read_repair: false
  node_settings:
    - {nodes: n1, datacentre: a}
    - {nodes: n2, datacentre: b}
network:
  datacentres:
    - {from: a, to: b, shared: false, link: {bandwidth: 100KiB}}
clients:
  - {name: writer, count: 4, nodes: n1, rate: 40, start: 3s, stop: 12s, keys: 300, distribution: sequential, mix: {set: 1}, value_size: 8KiB}
  - {name: reader, nodes: n2, rate: 10, start: 16s, key_prefix: small, keys: 5, mix: {read: 1}, request: {r: 2}}
faults:
  - {at: 2500ms, for: 12s, kind: crash, nodes: n2}
expect:
  figures:
    - {figure: tree_keys_synced, at_least: 50}
    - {figure: reads_failed, at_most: 6}
