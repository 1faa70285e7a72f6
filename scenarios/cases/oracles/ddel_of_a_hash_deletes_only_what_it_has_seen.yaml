# A DDEL with an empty context leaves a hash in place. The checker took it for an HDEL, and expected
# the key to be gone.
# proof: harness/judge/history_writes.c
# - return action != ACTION_DELETE &&
# + return true &&
name: ddel_of_a_hash_deletes_only_what_it_has_seen
duration: 2s
spelling: hashes
clients: [{name: a, count: 2, keys: 1, context: none, mix: {get: 1}}]
operations:
  - {at: 500ms, client: a1, node: n1, setnx: k0}
  - {at: 1s, client: a2, node: n2, delete: k0}
  - {at: 1500ms, client: a1, node: n1, get: k0}
expect: {activity: off}
