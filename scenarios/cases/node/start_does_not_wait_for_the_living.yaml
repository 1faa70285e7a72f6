# A node that starts takes clients while it is still dialling its peers. n2 lets n1 in at once, and
# the requests also need n3, which is far.
# proof: engine/node/opening.c
# - if (!is_away(peer)) return false; away++;
# + away += is_away(peer);
# scenario: itself by figures
name: start_does_not_wait_for_the_living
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
