# Made by dunlin-sim shrink from scenarios/topology/map_waits_for_the_disk.yaml, seed 344. It failed
# by availability: a write of k17 through n2, begun at 4.138179 s, failed although nothing had been
# wrong for 4.138 s: -UNAVAILABLE nothing was written, too few replicas can be reached: the owners
# of the key go by another map
name: put_out_of_tries_when_map_comes
duration: 4146796954ns
cluster:
  nodes: 6
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 50ms
  suspect_after: 300ms
  request_timeout: 500ms
network: {link: {latency: {low: 10us, high: 60us}}}
disk: {sync_latency: {low: 4ms, high: 5ms}}
clients:
  - {name: client, count: 6, keys: 200}
operations:
  - {at: 4108ms, client: client1, node: n4, set: k161}
  - {at: 4116ms, client: client1, node: n3, set: k198}
  - {at: 4117ms, client: client1, node: n2, set: k110}
  - {at: 4124ms, client: client1, node: n2, set: k184}
  - {at: 4138178742ns, client: client1, node: n2, set: k17}
faults:
  - {at: 2s, kind: leave, nodes: n1}
  - {at: 3s, kind: leave, nodes: n2}
expect: {figures: []}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 343
