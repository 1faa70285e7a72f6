# n3 reaches both replicas in the east, which do not reach each other. One of them is to pass the
# write on. With hedge_after: 0, n3 never asked the other one itself, so every write was in doubt.
# proof: engine/node/coordinator/write_round.c
# - if (relays != 0)
# + if (false)
name: relay_cut_off_without_hedging
duration: 5s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3, dw: 0}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n2", datacentre: east}
  partitions: 8
  request_timeout: 300ms
  hedge_after: 0
  gossip_interval: 100ms
  suspect_after: 300ms
clients:
  - {name: client, count: 1, nodes: n3}
operations:
  - {at: 4s, client: client1, set: k0, reply: ok}
faults:
  - {at: 3990ms, for: 1s, kind: partition, groups: [n1, n2]}
reaches:
  - {figure: writes, at_least: 1}
