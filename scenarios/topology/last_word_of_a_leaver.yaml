# Proves that a cluster of two can lose one of them by a change, although the other loses its power
# just when both have agreed on it. The one that leaves must not be the only one that knows.
name: last_word_of_a_leaver
proves: a member that leaves does not take the knowledge of its leaving along
duration: 5s
cluster:
  nodes: 2
  partitions: 8
  keyspace: {n: 1, r: 1, w: 1, sloppy: false, dw: 0}
  gossip_interval: 50ms
  store: {sync: always}
network: {link: {latency: {low: 1ms}}}
disk: {sync_latency: {low: 50ms}}
clients:
  - {name: client, rate: 5, keys: 20}
faults:
  - {at: 1500ms, kind: leave, nodes: n2}
  - {at: 3370ms..3450ms, for: 300ms, kind: crash, how: power, nodes: n1}
expect: {activity: measured}
