# With w = 1 a write may be on one owner alone, because messages to the others were lost. When that
# owner leaves, no other one is new, and none would compare what it has.
name: leaver_has_the_last_copy
proves: a member that leaves takes no acknowledged write with it, also if one copy was enough
duration: 6s
converge_within: 60s
cluster:
  nodes: 4
  partitions: 32
  keyspace: {n: 3, r: 3, w: 1, sloppy: false}
  anti_entropy_interval: 600s
  request_timeout: 200ms
clients:
  - {count: 4, nodes: "n1 n2", node: any, rate: 100, keys: 200, mix: {set: 1}}
faults:
  - {at: 1s, for: 3s, kind: link, from: n1, to: "n2 n3 n4", link: {loss: 700/1000, latency: {low: 1ms, high: 300ms}}}
  - {at: 2s, kind: leave, nodes: "n1 n2"}
