# A leaver refuses reads while the others have the map that removes it, but not on disk yet.
#
# Made by dunlin-sim shrink from scenarios/topology/map_waits_for_the_disk.yaml, seed 3. It failed
# by availability: a read of k1 through n1, begun at 1.434000 s, failed although nothing had been
# wrong for 1.434 s: -UNAVAILABLE too few replicas can be reached: too few owners of the key
# answered the read
# proof: engine/node/coordinator/read_round.c
# - if (answer.status == PEER_OTHER_MAP)
# + if (false)
name: leaver_gives_up_reads
duration: 1446ms
cluster:
  nodes: 4
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, dw: 0}
  gossip_interval: 50ms
  suspect_after: 300ms
  request_timeout: 500ms
network: {link: {latency: {low: 300us}}}
disk: {sync_latency: {low: 4ms, high: 5ms}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 1400ms, client: client1, set: k6}
  - {at: 1430ms, client: client1, set: k22}
  - {at: 1434ms, client: client1, get: k1}
faults:
  - {at: 300ms, kind: leave, nodes: n1}
expect: {figures: []}
reaches:
  - {figure: writes, at_least: 1}
