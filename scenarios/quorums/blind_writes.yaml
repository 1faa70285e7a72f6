# Proves that clients that know nothing of contexts never meet siblings: plain SET and DEL, on both
# sides of a partition, through crashes, lost connections and retries, with clocks apart, leave one
# value or none in every reply and on every replica.
name: blind_writes
proves: plain SET and DEL never leave siblings
duration: 12s
converge_within: 60s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 1, w: 1}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 500ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
  node_settings:
    - {nodes: n1, clock: {offset: -300ms}}
    - {nodes: n2, clock: {offset: 500ms}}
clients:
  - {name: left, count: 3, nodes: "pick:1 pick:2", node: any, rate: 80, start: 1s, keys: 10, retries: 2, mix: {set: 3, remove: 1, read: 2, get: 1}}
  - {name: right, count: 3, nodes: "pick:3 pick:4", node: any, rate: 80, start: 1s, keys: 10, retries: 2, mix: {set: 3, remove: 1, read: 2, get: 1}}
faults:
  - {at: 2s..3s, for: 2s, kind: partition, groups: ["pick:1 pick:2 left", "pick:3 pick:4 right"]}
  - {at: 5s..6s, for: 500ms, kind: crash, how: kill, nodes: "random"}
  - {at: 7s, for: 3s, kind: flap, from: "pick:1 left", to: "pick:2 pick:3", period: 100ms..600ms}
  - {at: 10s..11s, kind: cut, from: "pick:2", to: all}
expect:
  figures:
    - {figure: siblings_max, at_most: 1}
    - {figure: siblings_at_end_max, at_most: 1}
