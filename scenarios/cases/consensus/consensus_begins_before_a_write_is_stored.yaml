# A strict DEL has its timestamp and is being forwarded when consensus begins. A round stores the
# old value again at a later ballot. The DEL must not be stored below that (regular_reads).
# proof: engine/node/coordinator/linearizable.c
# - !request->round.quorum.keyspace->config.linearizable || node->map <= 1
# + true
name: consensus_begins_before_a_write_is_stored
duration: 4s
cluster:
  nodes: 4
  partitions: 1
  request_timeout: 4s
  hedge_after: 0
  gossip_interval: 100ms
  keyspace: {n: 3, r: 2, w: 2, dw: 2, sloppy: false, strict: true, atomicity: best_effort}
network: {link: {latency: 1ms, messages: [{kinds: put, latency: 1500ms}]}}
clients: [{name: c, count: 3, keys: 1}]
operations:
  - {at: 500ms, client: c1, node: n3, set: k0}
  - {at: 900ms, client: c2, node: n1, remove: k0}
  - {at: 2200ms, client: c3, node: n3, expire: k0, ttl: 1h}
  - {at: 3990ms, client: c1, node: n2, get: k0}
faults: [{at: 1s, kind: keyspaces, cluster: {keyspace: {linearizable: true}}}]
expect: {activity: off, marks: [write_forwarded, proposal_chosen]}
