# Only anti-entropy can bring n2 the write that it has missed. Its link to n1 is cut more often than
# a session is due, so the wait for one must not begin again with each link.
name: links_shorter_than_the_interval
proves: anti-entropy runs although no link lasts for half of its interval
duration: 20s
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 1}
  read_repair: false
  handoff_interval: 0
  anti_entropy_interval: 3s
clients:
  - {name: user, failover: false}
operations:
  - {at: 1s, client: user1, node: n1, set: k0, reply: ok}
  - {at: 19s, client: user1, node: n2, get: k0, reply: value}
faults:
  - {at: 900ms, for: 300ms, kind: crash, nodes: n2}
  - {at: 1300ms, for: 18s, kind: random, kinds: [cut], every: 1s..1200ms}
