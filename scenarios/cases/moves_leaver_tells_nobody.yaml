# Made by dunlin-sim shrink from scenarios/members_change_unnoticed.yaml, seed 129. It failed by
# availability: a write of k9182 through n2, begun at 10.889707 s, failed although nothing had
# been wrong for 4.074 s: -UNAVAILABLE nothing was written, too few replicas can be reached
name: moves_leaver_tells_nobody
duration: 10922895455ns
converge_within: 60s
cluster:
  nodes: 6
  founders: 4
  keyspace: {sloppy: false, strict: false, n: 3, r: 1, w: 3}
  request_timeout: 1s
  gossip_interval: 100ms
  suspect_after: 300ms
  partitions: 64
network: {link: {latency: {low: 200us, high: 37ms}}}
clients:
  - {name: client, count: 60, keys: 20000}
operations:
  - {at: 10750132825ns, client: client16, node: n3, set: k14684, size: 6400}
  - {at: 10754297111ns, client: client2, node: n2, set: k17249, size: 6400}
  - {at: 10786366842ns, client: client49, node: n2, set: k2802, size: 6400}
  - {at: 10806808163ns, client: client21, node: n2, read: k15960}
  - {at: 10806977541ns, client: client31, node: n3, put: k8594, size: 6400}
  - {at: 10889706849ns, client: client21, node: n2, remove: k9182}
faults:
  - {at: 2311922211ns, kind: reweigh, nodes: "n1 n2"}
  - {at: 3083443847ns, kind: join, nodes: n5}
  - {at: 4074950549ns, kind: leave, nodes: n4}
  - {at: 5958565729ns, kind: reweigh, nodes: "n2 n3"}
  - {at: 6565697683ns, kind: join, nodes: n6}
  - {at: 9485200761ns, kind: reweigh, nodes: "n5 n6"}
  - {at: 8674478794ns, kind: leave, nodes: n5}
expect: {figures: []}
reaches:
  - {figure: writes, at_least: 4}
  - {figure: reads, at_least: 2}
  - {figure: flushes, at_least: 4}
  - {figure: restarts, at_least: 1}
seed_offset: 3
