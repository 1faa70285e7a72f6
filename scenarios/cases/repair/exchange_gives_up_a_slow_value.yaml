# An exchange that gives up while a large value is still on a narrow link asks for it again and
# again. Two replicas lack the value, and each may get it once from each of its two peers.
# proof: engine/node/repair/anti_entropy_schedule.c
# - EXCHANGE_PATIENCE * peer_greeting_time(node).nanoseconds
# + 30 * node->config.request_timeout.nanoseconds
name: exchange_gives_up_a_slow_value
duration: 13700ms
converge_within: 300s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, sloppy: false, dw: 0}
  request_timeout: 200ms
  handoff_interval: 0
  anti_entropy_interval: 4s
  read_repair: false
network: {link: {latency: {low: 5ms}, bandwidth: 100KiB}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 100ms, client: client1, put: k1, size: 1024000}
faults:
  - {at: 100ms, kind: partition, for: 13600ms, groups: ["n1 client1", "n2 n3"]}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
expect:
  figures:
    - {figure: tree_bytes, at_most: 4200000}
reaches:
  - {figure: reads, at_least: 1}
