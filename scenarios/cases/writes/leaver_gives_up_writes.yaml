# A leaver refuses writes while the others have the map that removes it, but not on disk yet.
#
# Made by dunlin-sim shrink from scenarios/topology/map_waits_for_the_disk.yaml, seed 2. It failed
# by availability: a write of k10 through n1, begun at 1.237000 s, failed although nothing had been
# wrong for 1.237 s: -UNAVAILABLE nothing was written, too few replicas can be reached: the owners
# of the key go by another map
# proof: engine/node/coordinator/coordinator_hand.c
# - if (message->status == PEER_OTHER_MAP)
# + if (false)
name: leaver_gives_up_writes
duration: 1239ms
cluster:
  nodes: 4
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  gossip_interval: 50ms
  suspect_after: 300ms
  request_timeout: 500ms
network: {link: {latency: {low: 10us, high: 60us}}}
disk: {sync_latency: {low: 5ms}, read_latency: {low: 100us}, write_latency: {low: 50us}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1200ms, client: client1, set: k13}
  - {at: 1237ms, client: client1, set: k10}
faults:
  - {at: 100ms, kind: leave, nodes: n1}
expect: {figures: []}
reaches:
  - {figure: writes, at_least: 1}
