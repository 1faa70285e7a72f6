# A link on which a living member does not answer is kept for too long: requests fail although
# nothing is wrong any more.
# proof: engine/node/peers/peer.c
# - instant_after(node->now, node->config.suspect_after_min));
# + instant_after(node->now, node->config.dead_after));
# scenario: repair/silent_links by availability margins
name: link_silent_kept
duration: 12s
cluster: {nodes: 3, keyspace: {dw: 0}}
network: {connection_timeout: 5m}
clients: [{count: 3, rate: 30, keys: 30, timeout: 2500ms, mix: {get: 1, set: 1}}]
faults: [{at: 1s, for: 1s, kind: link, from: all, to: all, link: {loss: 9/10}}]
