# n3 starts from an old copy of its disk. n1 tells it so in its WELCOME, but n1's read comes on
# another link and is faster. n3 must not answer it.
# proof: engine/node/peer_dispatch.c
# - if (refuse_early_read(node, link, message))
# + if (false)
name: read_overtakes_the_news_of_an_old_disk
seed_offset: 54
duration: 2600ms
cluster:
  node_settings: [{nodes: all, old_program: true}]
  nodes: 3
  partitions: 1
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  store: {sync: always}
  step_cost: 5us
network: {link: {latency: {low: 1ms, high: 60ms}}}
clients:
  - {name: client, count: 12, keys: 1}
operations:
  - {at: 1200ms, client: client1, node: n1, set: k0, reply: ok}
  - {at: 1625ms, client: client1, node: n1, get: k0, reply: value}
  - {at: 1650ms, client: client2, node: n1, get: k0, reply: value}
  - {at: 1675ms, client: client3, node: n1, get: k0, reply: value}
  - {at: 1700ms, client: client4, node: n1, get: k0, reply: value}
  - {at: 1725ms, client: client5, node: n1, get: k0, reply: value}
  - {at: 1833ms, client: client6, node: n1, get: k0, reply: value}
  - {at: 1875ms, client: client7, node: n1, get: k0, reply: value}
  - {at: 1900ms, client: client8, node: n1, get: k0, reply: value}
  - {at: 1923ms, client: client9, node: n1, get: k0, reply: value}
  - {at: 1950ms, client: client10, node: n1, get: k0, reply: value}
  - {at: 1975ms, client: client11, node: n1, get: k0, reply: value}
  - {at: 2000ms, client: client12, node: n1, get: k0, reply: value}
faults:
  - {at: 500ms, kind: disk_snapshot, nodes: n3, for: 100ms}
  - {at: 1500ms, kind: disk_rollback, nodes: n3, for: 10ms}
