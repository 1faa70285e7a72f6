# What was overtaken once stays hidden, also when the write that overtook it was superseded by an
# older one.
#
# Made by dunlin-sim shrink from scenarios/quorums/sets_that_meet.yaml, seed 1. It failed by
# regular_reads: a read of k0 that began at 0.038000 s gave nothing and missed write #1, which had
# been acknowledged at 0.034130 s
name: overtaken_for_ever
duration: 40ms
cluster:
  nodes: 5
  keyspace: {n: 5, sloppy: false}
  node_settings:
    - {nodes: random, clock: {offset: -5s}}
network: {link: {latency: {low: 4ms}}}
clients:
  - {name: writer, count: 3}
  - {name: reader, count: 1}
operations:
  - {at: 10ms, client: writer1, set: k0}
  - {at: 20ms, client: writer3, set: k0}
  - {at: 24ms, client: writer2, set: k0}
  - {at: 30ms, client: writer1, set: k0}
  - {at: 30ms, client: reader1, node: n1, get: k0}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 4}
  - {figure: reads, at_least: 1}
