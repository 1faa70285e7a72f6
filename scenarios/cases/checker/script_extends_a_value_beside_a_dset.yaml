# A script sets the deadline of a value that a client has read, and so writes it anew. The client's
# DSET has not seen that write, but the checker took the two siblings for an error.
# proof: harness/judge/truth/causality.c
# - write->is_rewritten || may_miss_round(
# + may_miss_round(
name: script_extends_a_value_beside_a_dset
duration: 2s
spelling: scripts
cluster: {keyspace: {n: 3, strict: true, atomicity: best_effort}}
clients: [{name: a, count: 2, keys: 1, context: last}]
operations:
  - {at: 400ms, client: a1, node: n1, put: k0}
  - {at: 600ms, client: a2, node: n2, read: k0}
  - {at: 800ms, client: a1, node: n1, expire: k0, ttl: 60s}
  - {at: 1s, client: a2, node: n2, put: k0}
  - {at: 1200ms, client: a1, node: n1, read: k0}
expect: {activity: off}
