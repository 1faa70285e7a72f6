# GitHub, October 2018: after a partition of 43 seconds, one coast lacked writes of the other.
# From the summary in https://github.com/danluu/post-mortems
#
# Predicted: both coasts answer 99 %, reads are up to 40 to 50 s stale, and no write is lost:
# conflicts become siblings.
#
# Found: 39 to 42 s. Each coast reads a key only every 5 s, so the stalest read can fall some
# seconds short of the partition.
name: github_split_coasts
proves: both coasts serve through a partition of 43 s, and keep every write
duration: 55s
cluster:
  nodes: 6
  keyspace: {n: {east: 3, west: 3}, r: local, w: local}
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
network: {datacentres: [{from: east, to: west, link: {latency: 30ms}}]}
clients:
  - &app {name: a, datacentre: east, rate: 20, keys: 100, stored: true, mix: {read: 3, put: 1}}
  - {<<: *app, name: b, datacentre: west}
faults: [{at: 5s, for: 43s, kind: partition, groups: [n1..n3, n4..n6]}]
expect:
  figures:
    - {figure: answered_permille, at_least: 99%}
    - {figure: staleness_milliseconds_max, at_least: 35000, at_most: 50000}
    - {figure: writes_lost, at_most: 0}
    - {figure: siblings_max, at_least: 2}
