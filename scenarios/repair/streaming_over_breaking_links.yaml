# n2 loses its disk and fetches its only partition again. That takes ten seconds, and no link lasts
# for one. If each link began at the first key, n2 would get the same keys for ever.
name: streaming_over_breaking_links
proves: streaming goes on where its link has broken
duration: 25s
cluster:
  nodes: 2
  partitions: 1
  keyspace: {n: 2, r: 1, w: 2}
clients:
  - {name: loader, nodes: n1, start: 100ms, preload: true, keys: 3000, value_size: 500}
faults:
  - {at: 5s, for: 20s, kind: link, from: n1, to: n2, link: {bandwidth: 200KiB}}
  - {at: 5s, kind: disk_wipe, nodes: n2}
  - {at: 6s, for: 19s, kind: random, kinds: [cut], every: 800ms..900ms}
expect:
  repeated_work: checked
  marks: [tree_fetch_resumed]
