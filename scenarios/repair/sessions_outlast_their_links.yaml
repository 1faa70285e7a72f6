# A session asks about 4,096 partitions in 16 round trips of 100 ms, and no link lasts that long.
# The tombstone can go only when a whole session has ended.
name: sessions_outlast_their_links
proves: a session goes on where its link has broken, so tombstones are still collected
duration: 30s
cluster:
  nodes: 2
  partitions: 4096
  keyspace: {n: 2, r: 1, w: 2}
  anti_entropy_interval: 500ms
clients:
  - {name: user}
operations:
  - {at: 500ms, client: user1, node: n1, set: k0, reply: ok}
  - {at: 1s, client: user1, node: n1, remove: k0, reply: ok}
faults:
  - {at: 900ms, for: 29s, kind: link, from: n1, to: n2, link: {latency: 50ms}}
  - {at: 1s, for: 29s, kind: random, kinds: [cut], every: 1300ms..1500ms}
  # It has no effect unless a tombstone is collected while the links still break.
  - {when: {mark: tombstone_collected}, kind: cut, from: n1, to: n2}
expect:
  marks: [session_resumed]
  figures:
    - {figure: faults_without_effect, at_most: 0}
