# A write that comes before the place where a recount stands is not added to what was counted.
#
# Made by dunlin-sim shrink in two turns from scenarios/recount_under_load.yaml, seed 1. It failed
# by convergence: the cluster did not converge within 60.000 s after the last fault: n3 and n1 have
# different trees over partition 1
name: quarantine_writes_not_recounted
duration: 893ms
converge_within: 60s
cluster:
  nodes: 3
  partitions: 4
  anti_entropy_interval: 500ms
  store: {memtable: 64, cache: 64, block: 4, log_segment: 16KiB}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 12800us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 5, keys: 2000, context: last}
operations:
  - {at: 752ms, client: client3, node: n2, put: k1074, size: 65536}
  - {at: 754ms, client: client1, set: k1847, size: 274432}
  - {at: 790ms, client: client2, put: k518}
  - {at: 830ms, client: client4, put: k1283, size: 260096}
  - {at: 832ms, client: client1, put: k1595, size: 280576}
  - {at: 860ms, client: client3, node: n1, set: k953}
  - {at: 870ms, client: client1, put: k74}
  - {at: 880ms, client: client5, set: k768}
  - {at: 890ms, client: client1, set: k1366}
  - {at: 890ms, client: client3, delete: k244}
faults:
  - {at: 850ms, kind: bit_rot, nodes: n3, files: table, bits: 40}
reaches:
  - {figure: writes, at_least: 10}
  - {figure: flushes, at_least: 1}
seed_offset: 3
