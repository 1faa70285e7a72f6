# Writes of one key take from one to five round trips. If a few late ones could narrow the window to
# the load of an idle node, that node would answer -BUSY.
# proof: engine/node/coordinator/admission/admission.c
# - LIMIT_MIN = 8
# + LIMIT_MIN = 4
# proof: engine/node/coordinator/admission/admission.c
# - take_off_distance(node, tickets, &tickets->members[at]);
# +
name: few_late_writes_close_the_window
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
