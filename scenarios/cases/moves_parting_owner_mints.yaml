# Made by dunlin-sim shrink from scenarios/topology/writes_meet_while_moving.yaml, seed 17. It
# failed by availability: a write of k1 through n2, begun at 5.050503 s, failed although nothing had
# been wrong for 3.021 s: -INDOUBT the write may or may not have happened: this node stood still or
# owns the key no more, and something newer was written
name: moves_parting_owner_mints
duration: 5047718593ns
converge_within: 60s
cluster:
  nodes: 6
  founders: 4
  keyspace: {sloppy: true, strict: false, n: 2, r: 1, w: 2}
  request_timeout: 1s
  gossip_interval: 100ms
  suspect_after: 300ms
  partitions: 8
network: {link: {latency: {low: 200us, high: 11ms}}}
clients:
  - {name: client, count: 20}
operations:
  - {at: 5040ms, client: client5, node: n3, set: k1}
  - {at: 5042863671ns, client: client1, node: n2, set: k1}
faults:
  - {at: 1180ms, kind: reweigh, nodes: "n1 n2"}
  - {at: 1200ms, kind: join, nodes: n5}
  - {at: 1300ms, kind: leave, nodes: n4}
  - {at: 1529863671ns, kind: join, nodes: n6}
  - {at: 3420ms, kind: reweigh, nodes: "n2 n3"}
expect: {figures: []}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 16
