# Proves that a node which stops waits for what is on its way between it and the others: links are
# slow and disks quick, so its store is closed long before the last requests of its peers arrive.
# Clients speak to nodes that never stop, and one node is away at a time.
name: farewells
proves: a node that stops leaves no other node with a request in doubt, however far its peers are
duration: 14s
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  store: {sync: always}
network: {link: {latency: {low: 10ms, high: 40ms}}}
disk: {sync_latency: {low: 100us, high: 500us}}
clients:
  - {name: client, count: 40, rate: 1000, nodes: "pick:4 pick:5", start: 1s, keys: 2000, mix: {get: 1, set: 2, remove: 1, put: 1}}
  - {name: crowd, count: 20, rate: 200, nodes: "pick:4 pick:5", start: 1s, keys: 20, key_prefix: "hot:", mix: {set: 3, remove: 1}}
faults:
  - {at: 2s..3s, for: 300ms, kind: stop, nodes: "pick:1"}
  - {at: 5s..6s, for: 300ms, kind: stop, nodes: "pick:2"}
  - {at: 8s..9s, for: 300ms, kind: stop, nodes: "pick:3"}
  - {at: 11s..12s, for: 300ms, kind: stop, nodes: "pick:1"}
expect:
  figures:
    - {figure: operations, at_least: 2000}
    - {figure: writes_in_doubt, at_most: 0}
