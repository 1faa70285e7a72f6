# Nodes fail just as they close the old protocol, while keys move and one clock is wrong.
name: changeover_under_faults
proves: what both modes promise holds while `linearizable` changes
duration: 8s
cluster:
  nodes: 5
  partitions: 2
  request_timeout: 500ms
  gossip_interval: 100ms
  suspect_after: 400ms
  dead_after: 500ms
  anti_entropy_interval: 500ms
  keyspace: {n: 3, r: 2, w: 2, dw: 2, sloppy: false, strict: true, atomicity: best_effort}
  node_settings: [{nodes: random, clock: {offset: {one_of: [0s, 2s, 1h, 30h]}}}]
network: {link: {latency: 200us..8ms}}
clients:
  - {name: plain, count: 4, node: any, think_time: 5ms..90ms, key_prefix: p, keys: 2,
     value_size: 16, mix: {get: 3, set: 3, remove: 1}}
  - {name: updates, count: 4, node: any, think_time: 5ms..90ms, key_prefix: u, keys: 2,
     value_size: 16, mix: {get: 2, remove: 1, incr: 4, setnx: 2, cas: 2, getdel: 1}}
faults:
  - {at: 1s, kind: keyspaces, cluster: {keyspace: {linearizable: true, n: {between: 2..5}}}}
  - {at: 2s..6s, kind: {one_of: [leave, reweigh, reweigh]}, nodes: n2}
  - {at: 4s, kind: keyspaces, cluster: {keyspace: {linearizable: false, n: 3, dw: 2,
     sloppy: false, strict: true, atomicity: best_effort}}}
  - {at: 1s, for: {between: 50ms..1s}, kind: crash, how: power, nodes: {one_of: [marked, random]},
     when: {mark: joint_phase_begun}}
  - {at: 4s, for: {between: 50ms..1s}, kind: partition, groups: [marked, rest],
     when: {mark: {one_of: [joint_phase_begun, round_outlasts_consensus]}}}
  - {at: 1s, for: 6s, kind: random, every: 1s, lasting: 300ms,
     kinds: [cut, pause, crash, partition]}
expect: {marks: [joint_phase_begun]}
