# A node that gets a partition another time relies on what it had of it the first time.
#
# Made by dunlin-sim shrink from scenarios/family/move_begun_again.yaml, seed 2. It failed by
# regular_reads: a read of k3 that began at 2.920000 s gave nothing and missed write #1, which had
# been acknowledged at 1.202530 s
# proof: engine/node/replica/loss/trust.c
# - if (!stayed || next.replicas.self == 0) {
# + if (false && (!stayed || next.replicas.self == 0)) {
# proof: engine/node/replica/loss/trust.c
# - if (is_alone(&next) || (why == TRUST_HINTS_LEAVE && next.debt != TRUST_OK))
# + if (is_alone(&next) || (why == TRUST_HINTS_LEAVE && next.debt != TRUST_OK)) return; if (next.gap
# + == TRUST_OK)
# scenario: family/move_begun_again
name: moves_trusted_when_begun_again
duration: 2923ms
cluster:
  nodes: 3
  keyspace: {n: 2, r: 1, w: 2, sloppy: false, dw: 0}
  partitions: 32
  anti_entropy_interval: 1s
  read_repair: false
clients:
  - {name: writer, count: 2}
  - {name: reader, count: 2}
operations:
  - {at: 1200ms, client: writer1, put: k3}
  - {at: 2920ms, client: writer1, put: k3}
faults:
  - {at: 2200ms, kind: reweigh, nodes: n2}
  - {at: 1500ms, kind: reweigh, nodes: n2}
  - {at: 1300ms, kind: reweigh, nodes: n2}
  - {at: 2100ms, kind: reweigh, nodes: n1}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
seed_offset: 5
