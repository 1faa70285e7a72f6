# Proves that a value arrives although its link takes far longer for it than a node waits for an
# answer. A node that took the link for dead meanwhile would begin anew for ever.
name: narrow_links
proves: a value arrives, however long its link takes for it
duration: 20s
converge_within: 300s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
network: {link: {latency: {low: 5ms}, bandwidth: 100KiB}}
clients:
  - {name: client, nodes: n1, rate: 1/5, gaps: even, start: 2s, timeout: 20s, keys: 5,
     value_size: 1000KiB, mix: {put: 1}}
