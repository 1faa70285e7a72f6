# A put that an owner refuses because the key has moved is not tried with the new owners.
# proof: engine/node/coordinator/coordinator_hand.c
# - has_learnt = refusal->status == PEER_OTHER_MAP ||
# + has_learnt =
name: put_of_a_moved_key_given_up
duration: 3s
cluster: {nodes: 4, partitions: 8, keyspace: {n: 1, sloppy: false, dw: 0}, gossip_interval: 100ms}
network: {link: {messages: [{kinds: put, latency: {low: 80ms}}]}}
clients:
  - {count: 8, nodes: n1..n3, node: any, start: 1s, keys: 100, mix: {set: 1}}
faults:
  - {at: 1s, kind: leave, nodes: n4}
  - {at: 1s, kind: reweigh, nodes: "n1 n2"}
