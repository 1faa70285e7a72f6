# A node takes clients as soon as one member has let it in, though it has not met its other peers.
# proof: engine/node/opening.c
# - if (!is_late && !has_met_its_peers(node)) return false;
# + (void)has_met_its_peers;
name: start_takes_clients_early
duration: 2s
cluster: {nodes: 3, keyspace: {n: 3, r: 3, w: 3, sloppy: false}, reconnect_after: 50ms}
clients:
  - {name: early, count: 8, rate: 400, nodes: n1, start: 1100ms, keys: 5, mix: {get: 1, set: 1}}
faults:
  - {at: 500ms, kind: link, from: n1, to: n3, link: {latency: {low: 30ms}}}
  - {at: 1s, for: 100ms, kind: stop, nodes: n1}
expect:
  figures:
    - {figure: reads_failed, at_most: 0}
    - {figure: writes_refused, at_most: 0}
    - {figure: reads, at_least: 1}
