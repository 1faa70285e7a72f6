# n2 is away for a while, and then its narrow link breaks again and again. Each break leaves more
# hints in the first partition than the next link can carry. A pass that began at the first hint
# each time would never reach the one for k0.
name: hints_over_breaking_links
proves: the delivery of hints goes on where its link has broken
duration: 20s
converge_within: 60s
cluster:
  nodes: 2
  partitions: 16
  keyspace: {n: 2, r: 1, w: 1}
  read_repair: false
  anti_entropy_interval: 0
  reconnect_after: 1s
clients:
  - {name: user, failover: false}
  - {name: load, nodes: n1, start: 1s, rate: 150, key_prefix: "{k2}", keys: 100,
     distribution: fresh, value_size: 1KiB, mix: {set: 1}}
operations:
  - {at: 1s, client: user1, node: n1, set: k0, reply: ok}
  - {at: 19s, client: user1, node: n2, get: k0, reply: value}
faults:
  - {at: 900ms, for: 1s, kind: crash, nodes: n2}
  - {at: 1s, for: 19s, kind: link, from: n1, to: n2, link: {bandwidth: 150KiB}}
  - {at: 2s, for: 18s, kind: random, kinds: [cut], every: 400ms..500ms}
expect:
  marks: [handoff_resumed]
