# Clients of all nodes spend the same tokens by DEL, while one node at a time pauses briefly. Each
# DEL must wait for the key's owner: another replica would find the value too.
# proof: engine/node/coordinator/client_delete.c
# - if (!put->is_client_delete || put->ignores_count || put->has_tried_owner)
# + if (true || put->has_tried_owner)
name: paused_owner_counts_a_token_once
duration: 6s
cluster: {nodes: 4, partitions: 8}
network: {link: {latency: {low: 200us, high: 1ms}}}
clients:
  - {name: issuer, count: 1, keys: 40, distribution: sequential, rate: 100, gaps: even, start: 1s,
     stop: 1400ms, ttl: 1h, mix: {set: 1}}
  - {name: a, nodes: n1, <<: &spends {count: 1, keys: 40, distribution: sequential, rate: 20,
     gaps: even, start: 4s, mix: {remove: 1}}}
  - {name: b, nodes: n2, <<: *spends}
  - {name: c, nodes: n3, <<: *spends}
  - {name: d, nodes: n4, <<: *spends}
faults:
  - {at: 3990ms, for: 200ms, kind: pause, nodes: n1}
  - {at: 4240ms, for: 200ms, kind: pause, nodes: n2}
  - {at: 4490ms, for: 200ms, kind: pause, nodes: n3}
  - {at: 4740ms, for: 200ms, kind: pause, nodes: n4}
  - {at: 4990ms, for: 150ms, kind: pause, nodes: n1}
  - {at: 5240ms, for: 150ms, kind: pause, nodes: n2}
  - {at: 5490ms, for: 150ms, kind: pause, nodes: n3}
  - {at: 5740ms, for: 150ms, kind: pause, nodes: n4}
expect:
  figures:
    - {figure: writes_in_doubt, at_most: 0}
    - {figure: writes_refused, at_most: 0}
