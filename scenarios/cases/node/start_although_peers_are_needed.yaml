# A node that starts takes clients although peers are away that it needs: it refuses what it would
# have served a moment later.
# proof: engine/node/opening.c
# - away == 0 || node_serves_all(node)
# + true
name: start_although_peers_are_needed
duration: 2s
cluster: {nodes: 3, keyspace: {n: 3, r: 3, w: 3, sloppy: false}, reconnect_after: 50ms}
clients:
  - {name: early, count: 8, rate: 400, nodes: n1, start: 1100ms, keys: 5, mix: {get: 1, set: 1}}
faults:
  - {at: 1s, for: 100ms, kind: stop, nodes: n1}
  - {at: 1s, for: 250ms, kind: stop, nodes: n3}
expect:
  figures:
    - {figure: reads_failed, at_most: 0}
    - {figure: writes_refused, at_most: 0}
    - {figure: reads, at_least: 1}
