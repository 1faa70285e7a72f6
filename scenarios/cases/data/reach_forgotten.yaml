# A write with a context forgets what the blind writes that it supersedes had taken the place of.
#
# Made by dunlin-sim shrink from scenarios/expiry/two_ways_to_delete.yaml, seed 5. It failed by
# regular_reads: a read of k4 that began at 0.086600 s gave #1 and missed delete #2, which had
# been acknowledged at 0.061260 s
# proof: tests/planted/reach_forgotten.patch
name: reach_forgotten
duration: 87ms
cluster:
  nodes: 2
  keyspace: {n: 2, w: 1, sloppy: false, dw: 0}
  read_repair: false
  store: {log_segment: 256KiB}
clients:
  - {name: plain, count: 1}
  - {name: causal, count: 1}
operations:
  - {at: 20ms, client: plain1, set: k4}
  - {at: 60ms, client: plain1, node: n2, remove: k4}
  - {at: 70ms, client: causal1, node: n1, delete: k4}
  - {at: 86ms, client: causal1, read: k4}
faults:
  - {at: 20ms, kind: crash, nodes: n2, for: 10ms}
  - {at: 59ms, kind: crash, nodes: n1, for: 1ms}
disk:
  write_latency: {low: 50us}
  unsynced: lost
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 3}
  - {figure: restarts, at_least: 2}
