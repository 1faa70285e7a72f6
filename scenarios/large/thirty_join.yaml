# Thirty nodes join within moments, so each new map meets the moves of those before it.
name: thirty_join
proves: a cluster grows from 270 nodes to 300 at once, and clients notice nothing
duration: 40s
cluster: {nodes: 300, founders: 270, partitions: 1024}
clients:
  - {name: client, count: 10, node: any, nodes: n1..n270, start: 5s, rate: 100, keys: 2000, retries: 2, mix: {get: 2, set: 2, read: 1, put: 1, remove: 1}}
faults:
  - {at: 15s, kind: join, nodes: n271..n300}
expect:
  marks: [streaming_begun]
  figures:
    - {figure: answered_permille, at_least: 1000}
    - {figure: halts, at_most: 0}
