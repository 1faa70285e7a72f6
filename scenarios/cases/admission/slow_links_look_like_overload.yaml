# Some writes of one key make more round trips than others. Admission must not take that for a
# queue.
# proof: engine/node/coordinator/admission/credit.c
# - max_u64(target, 2 * base + target / 2)
# + target
name: slow_links_look_like_overload
seed_offset: 9
duration: 4s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 5
  keyspace: {dw: 0}
  request_timeout: 250ms
network:
  link: {latency: {low: 16ms}}
clients:
  - {name: client, count: 8, node: any, rate: 600, start: 1s, keys: 1, mix: {set: 2, remove: 1}}
expect:
  figures:
    - {figure: attempts_succeeded_permille, clients: client, at_least: 1000}
