# A keyspace shrinks and grows again while a member leaves. The next owners clear its keys away in
# between. They must not believe afterwards that they know all its writes, or they call each of them
# superseded.
name: keyspace_taken_back
proves: a change of a keyspace that is taken back while partitions move loses nothing
duration: 5s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  keyspaces: [{name: o, prefix: "o:", n: 3}]
  partitions: 8
  request_timeout: 150ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  handoff_interval: 300ms
  anti_entropy_interval: 300ms
  store: {sync: always}
clients:
  - {count: 2, node: any, rate: 100, start: 100ms, stop: 600ms, keys: 1000, mix: {set: 1}}
  - {name: deleter, key_prefix: "o:", node: any, rate: 10, start: 100ms, keys: 5, mix: {set: 1, remove: 1}}
faults:
  - {at: 2s, kind: leave, nodes: n1}
  - {at: 2200ms, kind: keyspaces, cluster: {keyspace: {n: 1, r: 1, w: 1}}}
  - {at: 2300ms..3s, kind: keyspaces, cluster: {keyspace: {n: 3, r: 2, w: 2}}}
