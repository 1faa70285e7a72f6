# The hints took longer than the wait for anti-entropy, which then fetched the same writes again.
# One node keeps all hints, so the others learn of the backlog only from its receivers.
# proof: engine/node/repair/tree_reply.c
# - answer->flags |= PEER_FLAG_BACKLOG;
# + answer->flags |= 0;
name: backlog_crosses_a_slow_line_once
proves: "anti-entropy leaves to the hints what they are bringing to another data centre"
duration: 22s
cluster:
  nodes: 6
  hedge_after: 120ms
  anti_entropy_interval: 10s
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
  keyspace: {n: {east: 3, west: 3}, r: local, w: local}
network:
  datacentres: [{from: east, to: west, shared: true, link: {latency: 40ms, bandwidth: 100KB}}]
clients:
  - {datacentre: east, nodes: n1, rate: 150, start: 8s, stop: 18s, value_size: 2000,
     values: random, keys: 100000, distribution: sequential, mix: {set: 1}}
faults: [{at: 1s, for: 20s, kind: datacentre_outage, datacentre: west}]
expect:
  marks: [session_left_to_hints]
  # 3 MB are written. The rest is headers, answers, gossip and Merkle sums.
  figures: [{figure: bytes_between_datacentres, at_most: 4500000}]
