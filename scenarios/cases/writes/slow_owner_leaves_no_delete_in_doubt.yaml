# The owner gets DELs late, so their nodes take them back. One that then finds the tombstone of
# another client's DEL knows that its count is 0, and must not end in doubt.
# proof: engine/node/coordinator/coordinator_put_mint.c
# - && delete_has_counted_here(request, mint))
# + && false)
name: slow_owner_leaves_no_delete_in_doubt
duration: 8s
cluster: {nodes: 3, partitions: 1}
network: {link: {latency: 1ms, messages: [{kinds: put, latency: 100ms..400ms}]}}
clients: [{count: 8, node: any, start: 800ms, keys: 2, mix: {set: 1, remove: 2}}]
expect:
  marks: [delete_taken_back]
  figures: [{figure: writes_in_doubt, at_most: 0}]
