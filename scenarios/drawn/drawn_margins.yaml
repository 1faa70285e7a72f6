# A node dies as a move begins, so that the move stands still, and later others die too. All stay
# down long enough for the cluster to be calm, which is when `margins` also judges refusals.
name: drawn_margins
proves: health and status tell the truth about moves that stand still, whatever the quorums
duration: 9s
converge_within: 120s
cluster:
  nodes: {between: 4..7}
  founders: {between: 3..nodes}
  keyspace:
    <<:
      one_of:
        - {n: 3, r: 2, w: 2}
        - {n: 3, r: 2, w: 2, dw: 2}
        - {n: 3, r: 1, w: 2, pw: 2}
        - {n: 3, r: 1, w: 3}
        - {n: 2, r: 1, w: 2}
        - {n: 3, r: 1, w: 1}
      weights: [3, 1, 1, 1, 1, 1]
    sloppy: {one_of: [~, false]}
    strict: {one_of: [false, true], weights: [2, 1]}
  partitions: {one_of: [1, 4, 16]}
  request_timeout: 300ms
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
clients:
  - {count: 3, node: any, failover: true, rate: 15, start: 500ms, keys: 40, mix: {set: 2, get: 1}}
faults:
  - at: 1s
    <<:
      one_of:
        - {kind: join, nodes: random}
        - {kind: leave, nodes: random}
        - {kind: reweigh, nodes: random}
        - {kind: keyspaces, cluster: {keyspace: {one_of: [{n: 3, r: 1, w: 3}, {n: 4, r: 2, w: 3}, {n: 2, r: 1, w: 2}]}}}
      weights: [3, 3, 1, 1]
  - {when: {mark: {one_of: [streaming_begun, joint_phase_begun]}}, for: 7s, kind: crash, nodes: {one_of: [random, marked]}}
  - repeat: 1..2
    of: {at: {between: 3s..6s}, for: 3s, kind: crash, nodes: random}
