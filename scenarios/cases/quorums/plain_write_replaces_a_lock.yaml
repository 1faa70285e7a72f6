# While consensus is to begin, n3 stores a SET NX that is dated more than a day ahead, and is cut
# off. That value would replace a lock, so none is granted until n3 is back.
# proof: engine/node/coordinator/quorum/route.c
# - else if (may_grant_lock)
# + else if (false)
name: plain_write_replaces_a_lock
duration: 16s
cluster:
  nodes: 5
  partitions: 1
  request_timeout: 500ms
  suspect_after: 400ms
  dead_after: 500ms
  gossip_interval: 100ms
  anti_entropy_interval: 5s
  keyspace: {dw: 0}
  node_settings: [{nodes: all, old_program: true}]
network: {link: {latency: 1ms}}
clients: [{name: user, count: 1, keys: 1}]
operations:
  - {at: 4s, client: user1, node: n1, setnx: k0}
  - {at: 9s, client: user1, node: n1, setnx: k0, reply: UNAVAILABLE}
  - {at: 15s, client: user1, node: n1, get: k0}
faults:
  - {at: 800ms, for: 5s, kind: crash, nodes: n4}
  - {at: 1s, kind: keyspaces, cluster: {keyspace: {linearizable: true}}}
  - {at: 3s, kind: clock_step, nodes: all, by: 30h}
  - {at: 5s, kind: clock_step, nodes: n1 n2 n4 n5, by: -30h}
  - {at: 4s, for: 8s, when: {mark: update_applied}, kind: partition, groups: [n3, n1 n2 n4 n5]}
expect: {activity: off, marks: [changeover_awaits_member]}
