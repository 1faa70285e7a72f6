# Consensus is turned off while an accept waits for the replicas' syncs. The owner must not send it
# again: they have no promise left, refuse it, and leave the write in doubt.
# proof: engine/node/coordinator/proposal.c
# - if (keeps_votes && request->proposal->is_last)
# + if (keeps_votes && false)
name: last_round_is_asked_for_its_votes_twice
seed_offset: 65
duration: 3s
cluster: {nodes: 3, partitions: 4, request_timeout: 20s, suspect_after: 20s, gossip_interval: 100ms, keyspace: {n: 3, r: 1, w: 3, pw: 1}}
network: {link: {latency: {low: 50us, high: 200us}}}
disk: {sync_latency: {low: 100us, high: 2ms}}
clients: [{count: 1, node: any, keys: 1, think_time: 100us, timeout: 30s, mix: {incr: 1}}]
faults:
- {at: 500ms, kind: keyspaces, cluster: {keyspace: {linearizable: true}}}
- {at: 1268ms, kind: keyspaces, cluster: {keyspace: {linearizable: false, n: 3, r: 1, w: 3, pw: 1}}}
expect: {figures: [{figure: writes_in_doubt, at_most: 0}]}
