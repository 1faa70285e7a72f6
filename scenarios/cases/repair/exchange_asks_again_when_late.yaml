# An exchange whose answers come late is given up, and asks for the same keys again.
#
# Made by dunlin-sim shrink from scenarios/repair/slow_exchange.yaml, seed 1. It failed by figures:
# tree_exchanges of the run is 12, and at most 4 is expected
# proof: engine/node/repair/anti_entropy_schedule.c
# - EXCHANGE_PATIENCE * peer_greeting_time(node).nanoseconds
# + 2 * node->config.request_timeout.nanoseconds
# proof: engine/node/repair/anti_entropy_entries.c
# - !pace_has_room(&exchange->pace, exchange->bytes_in_flight)
# + false
name: exchange_asks_again_when_late
duration: 3ms
converge_within: 200s
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 1, sloppy: false, dw: 0}
  request_timeout: 500ms
  handoff_interval: 0
  anti_entropy_interval: 5s
  read_repair: false
  node_settings:
    - {nodes: n1, datacentre: a}
    - {nodes: n2, datacentre: b}
  forms_first: false
network: {datacentres: [{from: a, to: b, link: {bandwidth: 100KiB}}], link: {latency: {low: 300us}}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1ms, client: client1, set: k8, size: 819200}
expect: {figures: [{figure: tree_exchanges, at_most: 4}]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
faults:
  - {at: 0s, for: 1us, kind: pause, nodes: client1} # so that clients do not wait for the cluster to form
