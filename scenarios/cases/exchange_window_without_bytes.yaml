# Made by dunlin-sim shrink from scenarios/room_beside_exchange.yaml, seed 2. It failed by
# figures: reads_failed of the run is 7, and at most 6 is expected
name: exchange_window_without_bytes
duration: 12118938931ns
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
network: {datacentres: [{from: a, to: b, link: {bandwidth: 100KiB}}], link: {latency: {low: 300us}}}
clients:
  - {name: writer, count: 4, keys: 300}
  - {name: reader, count: 1, key_prefix: small, keys: 5, request: {r: 2}}
operations:
  - {at: 4275156340ns, client: writer4, node: n1, set: k82, size: 32768}
  - {at: 4279362463ns, client: writer2, node: n1, set: k81, size: 32768}
  - {at: 4518185142ns, client: writer2, node: n1, set: k83, size: 32768}
  - {at: 4573353047ns, client: writer2, node: n1, set: k84, size: 32768}
  - {at: 4616956814ns, client: writer1, node: n1, set: k85, size: 32768}
  - {at: 4635557653ns, client: writer4, node: n1, set: k86, size: 32768}
  - {at: 5071192071ns, client: writer1, node: n1, set: k91, size: 32768}
  - {at: 5142537689ns, client: writer2, node: n1, set: k89, size: 32768}
  - {at: 5220213242ns, client: writer1, node: n1, set: k92, size: 32768}
  - {at: 5243161031ns, client: writer2, node: n1, set: k90, size: 32768}
  - {at: 11565886119ns, client: reader1, node: n2, read: small1}
  - {at: 12066282525ns, client: reader1, node: n2, read: small4}
  - {at: 12076289778ns, client: reader1, node: n2, read: small4}
  - {at: 12086295838ns, client: reader1, node: n2, read: small4}
  - {at: 12086901838ns, client: reader1, node: n2, read: small3}
  - {at: 12087507838ns, client: reader1, node: n2, read: small1}
  - {at: 12088719838ns, client: reader1, node: n2, read: small3}
faults:
  - {at: 250ms, kind: crash, nodes: n2, for: 6269777858ns}
expect: {figures: [{figure: reads_failed, at_most: 6}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 10}
  - {figure: restarts, at_least: 1}
seed_offset: 1
