# Proves that the removal of a dead node costs no write. Of three owners two stay, and a write needs
# two of the owners before and both of the next ones. These are the same two.
name: one_of_three_is_removed
proves: while one of three nodes is dead and removed, no write is refused
duration: 12s
converge_within: 60s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2}
clients:
  - {count: 4, nodes: "pick:1 pick:2", rate: 100, start: 2500ms, keys: 100, mix: {set: 2, get: 1, put: 1, read: 1}}
faults:
  - {at: 2s, for: 9s, kind: crash, nodes: "pick:3"}
  - {at: 3s, kind: leave, nodes: "pick:3"}
expect:
  figures:
    - {figure: operations, at_least: 300}
    - {figure: writes_refused, at_most: 0}
    - {figure: writes_in_doubt, at_most: 0}
