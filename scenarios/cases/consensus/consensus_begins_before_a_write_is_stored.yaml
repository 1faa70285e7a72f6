# A strict DEL has its timestamp and is being forwarded when consensus begins. A round stores the
# old value again at a later ballot. The DEL must not be stored below that (regular_reads).
# proof: engine/node/coordinator/linearizable.c
# - !request->round.quorum.keyspace->config.linearizable || node->map <= 1
# + true
name: consensus_begins_before_a_write_is_stored
duration: 3s
cluster:
  nodes: 4
  partitions: 1
  request_timeout: 1s
  gossip_interval: 100ms
  anti_entropy_interval: 500ms
  keyspace: {n: 3, r: 2, w: 2, dw: 2, sloppy: false, strict: true, atomicity: best_effort}
network: {link: {latency: {low: 1ms}}}
clients:
  - {name: c, count: 3, key_prefix: k, keys: 1}
operations:
  - {at: 500ms, client: c1, node: n1, set: k0}
  - {at: 1600ms, client: c2, node: n1, remove: k0}
  - {at: 1620ms, client: c3, node: n3, incr: k0}
  - {at: 2800ms, client: c1, node: n2, get: k0}
faults:
  - {at: 1s, kind: keyspaces, cluster: {keyspace: {linearizable: true}}}
  - {at: 1599ms, kind: link, from: n1, to: n3, for: 10ms, link: {latency: {low: 60ms}}}
expect: {activity: off, marks: [write_forwarded, update_forwarded, proposal_chosen]}
