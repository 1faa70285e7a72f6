# Each write begins the interval anew: while writes go on nothing is synced.
#
# Made by dunlin-sim shrink from scenarios/interval_sync.yaml, seed 1. It failed by
# lost_concurrency: write #1 to k0 (acknowledged at 0.061265 s) is gone, and #6, whose writer had
# not seen it, is there alone
name: sync_interval_begins_anew
duration: 1498ms
converge_within: 60s
cluster: {nodes: 1, store: {sync: interval, sync_interval: 400ms}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 1}
operations:
  - {at: 50ms, client: client1, node: n1, put: k0, size: 100}
  - {at: 450ms, client: client1, node: n1, put: k1, size: 100}
  - {at: 700ms, client: client1, node: n1, put: k2, size: 100}
  - {at: 1s, client: client1, node: n1, put: k3, size: 100}
  - {at: 1350ms, client: client1, node: n1, put: k4, size: 100}
  - {at: 1495ms, client: client1, node: n1, put: k5}
  - {at: 1496ms, client: client1, node: n1, put: k0, size: 100}
faults:
  - {at: 1492ms, kind: crash, nodes: n1, for: 2ms, how: power}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 6}
  - {figure: reads, at_least: 6}
  - {figure: restarts, at_least: 1}
