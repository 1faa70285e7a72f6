# A cache is cleared again and again, in a cluster that also keeps locks and their tokens.
name: locks_survive_a_flush
proves: with survives_flush, FLUSHDB clears the cache, and neither frees a lock nor resets a token
duration: 3s
cluster:
  nodes: 3
  keyspaces: [{name: cas, prefix: "cas:", linearizable: true, survives_flush: true}]
clients:
  - {name: cache, keys: 5, rate: 30, mix: {set: 3, get: 3, flush: 1}}
  - {name: tokens, count: 2, key_prefix: "cas:t", keys: 2, rate: 30, mix: {incr: 1, get: 1}}
faults:
  - {at: 1s, for: 500ms, kind: crash, nodes: random}
expect: {resurrected_deletes: checked}
