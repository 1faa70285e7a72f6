# A dead leaver is passed over although one copy is enough for a write, and it may have the only
# one.
#
# Made by hand. n1 alone has the write. It is asked to leave while it is down, and is back when the
# faults end.
name: moves_give_up_a_lone_copy
duration: 5s
cluster:
  nodes: 5
  partitions: 16
  keyspace: {n: 3, r: 3, w: 1, sloppy: false}
  gossip_interval: 50ms
  suspect_after: 300ms
  dead_after: 300ms
  store: {sync: always}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients: [{name: far}]
operations:
  - {at: 500ms, client: far1, node: n1, set: k0}
faults:
  - {at: 100ms, kind: partition, for: 1s, groups: ["n1 far1", "n2 n3 n4 n5"]}
  - {at: 1s, kind: crash, nodes: n1}
  - {at: 1500ms, kind: leave, nodes: n1}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
