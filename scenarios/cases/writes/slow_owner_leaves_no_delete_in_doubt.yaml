# The owner gets DELs too late, so their node takes them back. One that then finds the tombstone of
# another client's DEL knows that its count is 0, and must not end in doubt.
# proof: engine/node/coordinator/coordinator_put_mint.c
# - && delete_has_counted_here(request, mint))
# + && false)
name: slow_owner_leaves_no_delete_in_doubt
duration: 8s
cluster: {nodes: 3, partitions: 1}
network: {link: {latency: 1ms, messages: [{kinds: put, latency: 3s}]}}
clients:
  - {name: issuer, count: 1, nodes: n2, keys: 4, distribution: sequential, rate: 10, gaps: even,
     start: 1s, stop: 1400ms, ttl: 1h, mix: {set: 1}}
  - {name: a, <<: &spends {count: 1, nodes: n2, keys: 4, distribution: sequential, rate: 0.5,
     gaps: even, start: 2s, mix: {remove: 1}}}
  - {name: b, <<: *spends}
expect:
  marks: [delete_taken_back]
  figures: [{figure: writes_in_doubt, at_most: 0}]
