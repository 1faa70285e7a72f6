# Riak: a stand-in kept a tombstone for an owner and was away while the owners forgot theirs. The
# key was written again, its version vector began anew, and the old tombstone came back newer than
# the new value. https://github.com/basho/riak_kv/pull/1094
# Dunlin: owners keep a tombstone until no hint can hold one, and no counter begins anew.
name: doomstone
proves: an old tombstone deletes nothing that was written after it
duration: 14s
cluster:
  nodes: 4
  request_timeout: 200ms
  anti_entropy_interval: 300ms
clients:
  - {name: first, nodes: "n1 n2 n3", rate: 40, start: 1s, stop: 2s, keys: 20, distribution: sequential, mix: {put: 1}}
  - {name: deleter, nodes: n2, rate: 40, start: 3s, stop: 4s, keys: 20, distribution: sequential, mix: {delete: 1}}
  - {name: second, nodes: n2, rate: 40, start: 9s, stop: 10s, keys: 20, distribution: sequential, context: none, mix: {put: 1}}
faults:
  - {at: 2500ms, for: 2s, kind: crash, nodes: n1}
  - {at: 4400ms, for: 7s, kind: crash, nodes: n4}
expect:
  figures:
    - {figure: hints_stored, at_least: 1}
