# Copies are spread over data centres, and no longer over racks.
#
# Made by dunlin-sim shrink from scenarios/racks.yaml, seed 1. It failed by placement: the 3
# copies of k1 lie on 2 racks, and could lie on 3
# proof: engine/data/ring.c
# - int class = new_datacentre ? FIRST_OF_DATACENTRE : new_rack ? FIRST_OF_RACK : NEITHER;
# + int class = new_datacentre ? FIRST_OF_DATACENTRE : new_rack && size == 0 ? FIRST_OF_RACK :
# + NEITHER;
# scenario: racks by placement
name: place_racks_ignored
duration: 100400us
cluster:
  nodes: 4
  partitions: 256
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 2s
  request_timeout: 1s
  anti_entropy_interval: 2s
  node_settings:
    - {nodes: n1, datacentre: west, rack: r1, host: h1}
    - {nodes: n2, datacentre: west, rack: r2}
    - {nodes: "n3 n4", datacentre: east, rack: r2, weight: 2}
clients:
  - {name: client, count: 1}
operations:
  - {at: 100ms, client: client1, put: k1}
expect: {figures: []}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
