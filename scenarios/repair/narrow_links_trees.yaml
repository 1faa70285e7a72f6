# Proves that an exchange of trees waits for a value as long as a narrow link takes for it, also
# where requests are given up soon. Nothing else repairs.
name: narrow_links_trees
proves: an exchange waits for a value, however long its link takes for it
duration: 20s
converge_within: 300s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1, sloppy: false}
  request_timeout: 200ms
  handoff_interval: 0
  anti_entropy_interval: 4s
  read_repair: false
network: {link: {latency: {low: 5ms}, bandwidth: 100KiB}}
clients:
  - {name: client, nodes: n1, rate: 1/5, gaps: even, start: 2s, timeout: 20s, keys: 5,
     value_size: 1000KiB, mix: {put: 1}}
faults:
  - {at: 1s, for: 18s, kind: partition, groups: ["n1 client", rest]}
