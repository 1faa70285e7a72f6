# A script sets the deadline of a text while a strict SET is on its way. That conditional write
# stores the former value again, and wins as `atomicity: best_effort` allows. No read is stale.
# proof: harness/judge/truth/causality.c
# - .strict ? write->rewritten_at : write->ended;
# + .strict ? write->ended : write->ended;
name: script_dates_a_value_above_a_strict_set
duration: 4s
spelling: scripts
cluster:
  nodes: 4
  partitions: 1
  hedge_after: 0
  keyspace: {strict: true, atomicity: best_effort}
network: {link: {latency: 1ms, messages: [{kinds: put, latency: 400ms}]}}
clients: [{name: c, count: 3, keys: 1}]
operations:
  - {at: 500ms, client: c1, node: n3, set: k0}
  - {at: 1500ms, client: c2, node: n1, set: k0}
  - {at: 1700ms, client: c3, node: n3, expire: k0, ttl: 1h}
  - {at: 3s, client: c1, node: n2, get: k0}
expect: {activity: off}
