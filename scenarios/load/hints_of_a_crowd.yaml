# Nobody notices at once that n3 has lost its power, and writes that were answered wait for it. A
# node keeps only so many in mind. It ends the oldest early, and must keep a hint of each: nothing
# else brings n3 what it has missed.
name: hints_of_a_crowd
proves: a node that has too many answered writes to wait for keeps a hint of each
duration: 10s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
  suspect_after: 2s
  dead_after: 3s
  request_timeout: 2s
  handoff_interval: 500ms
  anti_entropy_interval: 0
  read_repair: false
  store: {sync: always}
  limits: {requests: 16}
# After a torn record n3 would compare with the others, and so hide a missing hint.
disk: {unsynced: lost}
clients:
  - {count: 4, nodes: "n1 n2", rate: 200, start: 1s, stop: 6s, keys: 2000, distribution: sequential, mix: {put: 1, set: 1}, context: none}
faults:
  - {at: 2s, for: 5s, kind: crash, how: power, nodes: n3}
expect:
  figures:
    - {figure: hints_stored, at_least: 100}
    - {figure: tree_keys_synced, at_most: 0}
