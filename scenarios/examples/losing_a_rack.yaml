# Do we lose data, or requests, when a whole rack is destroyed?
#
# The replicas of a key lie in different racks, so with three racks each key loses one of three.
# That holds only if the nodes' files name the racks as they are: the change below
# destroys a rack that the files do not know of.
#
# To see it fail, change `nodes: "rack:a"` to `nodes: n1 n4 n7`.
name: losing_a_rack
proves: when one of three racks is lost for good, no write is lost and 99 % are answered
duration: 15s
cluster:
  nodes: 9
  node_settings: [{nodes: n1..n3, rack: a}, {nodes: n4..n6, rack: b}, {nodes: n7..n9, rack: c}]
clients:
  - {name: app, count: 9, rate: 200, timeout: 300ms, retries: 3, stored: true,
     keys: 5000, mix: {get: 1, set: 1}}
faults:
  - {at: 10s, kind: lose, nodes: "rack:a"}
expect:
  figures: [{figure: writes_lost, at_most: 0}, {figure: answered_permille, at_least: 99%}]
