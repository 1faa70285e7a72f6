# A keyspace becomes strict while n3 is down, so the change cannot finish. Reads are strict already:
# they must write back to w = 3 replicas, and may fail although r = 1 is within reach.
# proof: harness/judge/oracles/reachable_quorum.c
# - need->keyspace.strict = place->before->strict || place->after->strict;
# proof: harness/judge/oracles/reachable_quorum.c
# - !is_changing || node_set_includes(need->linked, members)
# + true
name: strict_from_the_commit_on
duration: 12s
cluster: {nodes: 3, keyspace: {n: 3, r: 1, w: 3, sloppy: false, dw: 0}}
clients: [{name: client, nodes: n1, keys: 1}]
operations:
  - {at: 500ms, client: client1, set: k0, reply: ok}
  - {at: 11s, client: client1, get: k0, reply: error}
faults:
  - {at: 1s, kind: crash, nodes: n3, how: kill}
  - {at: 2s, kind: keyspaces, cluster: {keyspace: {n: 3, r: 1, w: 3, sloppy: false, strict: true}}}
