# Writes of one key take from one to five round trips. If the late ones passed for a queue, an idle
# node would answer -BUSY.
# proof: engine/node/coordinator/admission/credit.c
# - max_u64(target, 2 * base + target / 2)
# + target
# unit test: credit_test
name: few_late_writes_are_no_queue
seed_offset: 189
duration: 8s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 5
  keyspace: {dw: 0}
  request_timeout: 250ms
network:
  link: {latency: {low: 16ms}}
clients:
  - {name: client, count: 8, node: any, rate: 120, start: 1s, keys: 1, mix: {set: 2, remove: 1}}
expect:
  figures:
    - {figure: attempts_succeeded_permille, clients: client, at_least: 1000}
