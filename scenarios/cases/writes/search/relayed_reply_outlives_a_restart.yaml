# n3 restarts while one replica in the east relays its write to the other. The reply reaches the new
# process, which must not count it for the quorum of another write.
# proof: engine/node/coordinator/request.c
# - hash_mix(entropy, NUMBER_REQUEST)
# + 0
name: relayed_reply_outlives_a_restart
duration: 5s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3, sloppy: false, dw: 0}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n2", datacentre: east}
  partitions: 1
  request_timeout: 4s
  hedge_after: 0
clients:
  - {name: client, count: 2}
operations:
  - {at: 2s, client: client1, node: n3, set: k0}
  - {at: 2600ms, client: client2, node: n3, set: k1}
faults:
  - {at: 1900ms, for: 2s, kind: link, from: n1, to: n2, link: {latency: {low: 900ms}}}
  - {at: 2050ms, for: 10ms, kind: crash, how: kill, nodes: n3}
expect: {activity: off}
