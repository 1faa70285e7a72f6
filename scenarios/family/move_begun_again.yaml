# Cassandra: a node that was leaving noted which ranges it had given away. When that was broken off
# and begun again later, it left them out, although they had been written to since.
# https://issues.apache.org/jira/browse/CASSANDRA-16290
# Dunlin: a node that no longer gets a partition forgets that it had it. Here weights change before
# the moves of the last change have ended, so that partitions turn back, and come again.
name: move_begun_again
proves: a move that was broken off begins anew
duration: 14s
cluster:
  nodes: 4
  keyspace: {n: 2, r: 1, w: 2, sloppy: false}
  partitions: 32
  anti_entropy_interval: 1s
  read_repair: false
clients:
  - {name: writer, count: 2, rate: 100, start: 1s, keys: 100, mix: {put: 1}}
  - {name: reader, count: 2, node: any, failover: true, rate: 100, start: 1s, keys: 100, mix: {read: 1}}
faults:
  - {repeat: 16, of: {at: 2s..12s, kind: reweigh, nodes: random}}
