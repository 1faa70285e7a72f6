# Made by dunlin-sim shrink from scenarios/quorums/write_hedged.yaml, seed 15. It failed by
# regular_reads: a read of k7 that began at 0.068000 s gave #3 and missed delete #4, which had been
# acknowledged at 0.059771 s That was with a hedge after a sixteenth of request_timeout: n1 then
# minted its copy of the SET after the DEL had been answered.
name: write_hedged_too_early
duration: 70ms
cluster: {nodes: 4, hedge_after: 4ms, request_timeout: 200ms, keyspace: {sloppy: false}}
network: {link: {latency: {low: 500us}}}
clients:
  - {name: plain, count: 1}
  - {name: causal, count: 2}
operations:
  - {at: 10ms, client: causal2, node: n4, delete: k7}
  - {at: 30ms, client: causal1, node: n4, delete: k7}
  - {at: 40ms, client: plain1, node: n4, set: k7}
  - {at: 50ms, client: plain1, node: n4, remove: k7}
  - {at: 67ms, client: causal1, read: k7}
faults:
  - {at: 20ms, kind: pause, nodes: n1, for: 40ms}
disk: {read_latency: {low: 100us}, sync_latency: {low: 1ms}, write_latency: {low: 50us}}
reaches:
  - {figure: writes, at_least: 4}
  - {figure: reads, at_least: 3}
