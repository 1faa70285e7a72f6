# A sync is taken to cover a write that was not yet complete when it began.
#
# Made by dunlin-sim shrink from scenarios/disks/interval_sync.yaml, seed 5. It failed by
# convergence: the cluster did not converge within 60.000 s after the last fault: not every owner
# said what it holds
name: durable_target_is_sent
duration: 5079953803ns
converge_within: 60s
cluster: {nodes: 3, keyspace: {n: 1}, store: {sync: interval, sync_interval: 100ms}}
disk: {write_latency: {kind: uniform, low: 1ms, high: 40ms}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 4900ms, client: client1, put: k4}
  - {at: 5003ms, client: client1, put: k17}
  - {at: 5010ms, client: client1, put: k42}
  - {at: 5010ms, client: client1, put: k15}
faults:
  - {at: 2100ms, kind: crash, nodes: "n1 n2 n3", for: 200ms}
  - {at: 2400ms, kind: crash, nodes: "n1 n2 n3", for: 200ms}
  - {at: 3100ms, kind: crash, nodes: "n1 n2 n3", for: 200ms}
  - {at: 5066500us, kind: crash, nodes: "n1 n2 n3", how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 3}
  - {figure: reads, at_least: 4}
  - {figure: restarts, at_least: 12}
seed_offset: 4
