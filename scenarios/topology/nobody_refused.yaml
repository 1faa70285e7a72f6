# Proves that an upgrade, node by node, costs clients no answer: a node that stops answers what it
# has begun, and leaves no other node with a request in doubt; one that starts takes clients when it
# can serve them, and by then the others send requests to it, so that the next one may stop. Writes
# take as long as a slow disk's sync: some are always under way.
name: nobody_refused
proves: nodes that are restarted gracefully, one after the other, refuse no client
duration: 8s
converge_within: 60s
cluster:
  partitions: 64
  nodes: 7
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  reconnect_after: 1s
  store: {sync: always}
network: {link: {latency: {low: 1ms, high: 5ms}}}
disk: {sync_latency: {low: 2ms, high: 10ms}}
clients:
  - {name: plain, count: 20, rate: 800, node: any, start: 50ms, keys: 2000, key_prefix: "plain:", mix: {get: 1, set: 2, remove: 1}}
  - {name: causal, count: 20, rate: 800, node: any, start: 50ms, keys: 2000, mix: {read: 1, put: 2, delete: 1}}
  # These clients speak to nodes that never stop. A node that stops must leave none of their
  # requests in doubt.
  - {name: elsewhere, count: 20, rate: 800, nodes: "pick:6 pick:7", start: 50ms, keys: 2000, key_prefix: "elsewhere:", mix: {get: 1, set: 2, remove: 1}}
faults:
  - {at: 1000ms..1050ms, for: 100ms..300ms, kind: stop, nodes: "pick:1"}
  - {at: 1450ms..1500ms, for: 100ms..300ms, kind: stop, nodes: "pick:2"}
  - {at: 1900ms..1950ms, for: 100ms..300ms, kind: stop, nodes: "pick:3"}
  - {at: 2350ms..2400ms, for: 100ms..300ms, kind: stop, nodes: "pick:4"}
  - {at: 2800ms..2850ms, for: 100ms..300ms, kind: stop, nodes: "pick:5"}
  - {at: 4150ms..4200ms, for: 100ms..300ms, kind: stop, nodes: "pick:1"}
  - {at: 4600ms..4650ms, for: 100ms..300ms, kind: stop, nodes: "pick:2"}
  - {at: 5050ms..5100ms, for: 100ms..300ms, kind: stop, nodes: "pick:3"}
  - {at: 5500ms..5550ms, for: 100ms..300ms, kind: stop, nodes: "pick:4"}
  - {at: 5950ms..6000ms, for: 100ms..300ms, kind: stop, nodes: "pick:5"}
expect:
  figures:
    - {figure: operations, at_least: 5000}
    - {figure: writes_refused, at_most: 0}
    - {figure: writes_in_doubt, clients: elsewhere, at_most: 0}
    - {figure: reads_failed, clients: elsewhere, at_most: 0}
