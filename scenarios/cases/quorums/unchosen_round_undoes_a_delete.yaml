# While consensus is to end, n3 stores the value again in a round that reaches nobody. A DDEL could
# not cover that copy, so consensus goes on until n3 is back.
# proof: engine/node/coordinator/quorum/route.c
# - if (keyspace_is_in_changeover(place->keyspace))
# + if (false)
# proof: engine/cluster/move_quorum.c
# - state->is_down && !map->is_joint && map_changes_mode(map)
# + false
name: unchosen_round_undoes_a_delete
duration: 16s
cluster:
  nodes: 5
  partitions: 1
  request_timeout: 500ms
  suspect_after: 400ms
  dead_after: 500ms
  gossip_interval: 100ms
  anti_entropy_interval: 5s
  keyspace: {linearizable: true}
network: {link: {latency: 1ms}}
clients: [{name: user, count: 1, keys: 1}]
operations:
  - {at: 500ms, client: user1, node: n1, set: k0}
  - {at: 4s, client: user1, node: n1, setnx: k0}
  - {at: 9s, client: user1, node: n1, delete: k0}
faults:
  - {at: 800ms, for: 5s, kind: crash, nodes: n4}
  - at: 1s
    kind: keyspaces
    cluster:
      keyspace: {linearizable: false, dw: 2, sloppy: false, strict: true, atomicity: best_effort}
  - {at: 4s, for: 8s, when: {mark: proposal_stored}, kind: partition, groups: [n3, n1 n2 n4 n5]}
expect: {activity: off, marks: [changeover_awaits_member]}
