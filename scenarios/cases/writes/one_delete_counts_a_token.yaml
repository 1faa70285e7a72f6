# Nothing goes wrong. Three clients spend the same tokens by DEL, each through its own node.
# proof: engine/node/coordinator/client_delete.c
# - || request->put.has_tried_owner)
# + || true)
name: one_delete_counts_a_token
duration: 2s
cluster: {nodes: 3, partitions: 4}
network: {link: {latency: {low: 200us, high: 1ms}}}
clients:
  - {name: issuer, keys: 20, distribution: sequential, rate: 100, gaps: even, stop: 500ms, ttl: 1h,
     mix: {set: 1}}
  - {name: a, nodes: n1, <<: &spends {keys: 20, distribution: sequential, rate: 40, gaps: even,
     start: 1s, mix: {remove: 1}}}
  - {name: b, nodes: n2, <<: *spends}
  - {name: c, nodes: n3, <<: *spends}
