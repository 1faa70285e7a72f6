# Cassandra: `nodetool cleanup` removes what a node does not own. While nodes came or left, it also
# removed what the node was just getting, because it did not own that yet.
# https://issues.apache.org/jira/browse/CASSANDRA-16418
# Dunlin: a node drops a partition only when the map gives it neither now nor next.
name: cleanup_while_moving
proves: a node keeps what it gets before it owns it
duration: 9s
cluster:
  nodes: 5
  founders: 4
  keyspace: {n: 2, r: 1, w: 2, sloppy: false}
  partitions: 16
  anti_entropy_interval: 1s
  read_repair: false
clients:
  - {name: writer, rate: 100, start: 1s, stop: 2s, keys: 60, distribution: sequential, mix: {put: 1}}
  - {name: reader, count: 2, node: any, failover: true, rate: 100, start: 3s, keys: 60, mix: {read: 1}}
faults:
  - {at: 3s, kind: join, nodes: n5}
  - {at: 6s, kind: leave, nodes: n1}
