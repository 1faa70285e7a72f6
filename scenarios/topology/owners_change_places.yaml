# Proves that an owner which moves up in the list of a partition's owners fetches what it gets. Keys
# with one copy lie with the first owner, and those with two with the first two. So a node may have
# owned the partition for long, and never have had them.
# What was written before the change is only read after it: no write brings it along.
name: owners_change_places
proves: an owner that moves up in the list has the keys of fewer copies before it answers for them
duration: 12s
cluster:
  nodes: 5
  keyspace: {n: 4, r: 2, w: 3, sloppy: false}
  keyspaces: [{name: two, prefix: "two:", n: 2, r: 1, w: 2}]
  partitions: 64
clients:
  - {name: writer, count: 4, node: any, failover: true, retries: 2, rate: 200, start: 1s, stop: 3s, keys: 300, key_prefix: "two:", mix: {set: 1}}
  - {name: reader, count: 4, node: any, failover: true, retries: 2, rate: 400, start: 4s, keys: 300, key_prefix: "two:", mix: {get: 1}}
faults:
  - {at: 4s..5s, kind: reweigh, nodes: "random:2"}
  - {at: 7s..9s, kind: reweigh, nodes: "random:2"}
