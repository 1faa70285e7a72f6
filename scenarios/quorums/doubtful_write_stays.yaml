# Proves that a SET in doubt passes nothing that was written after it. n1 takes a DSET of k0, which
# waits for a second copy on disk, 100 ms away. A SET takes its place. n3 dies, so its client is
# told that the SET is in doubt, and sets k0 again on n2. The DSET is now to come after that one,
# and its place is taken: the first SET must stay where it is.
name: doubtful_write_stays
proves: a write that waits for a later timestamp does not take one along that is in doubt
duration: 1s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 3}
  reconnect_after: 10ms
clients:
  - {name: durable, count: 1, context: last, request: {w: 1, dw: 2}}
  - {name: other, count: 1}
operations:
  - {at: 500ms, client: durable1, node: n1, put: k0}
  - {at: 505ms, client: other1, node: n1, set: k0}
  - {at: 590ms, client: other1, node: n2, set: k0}
faults:
  - {at: 400ms, for: 400ms, kind: link, from: n1, to: n2, one_way: true, link: {latency: {low: 100ms}}}
  - {at: 450ms, kind: pause, nodes: n3}
  - {at: 510ms, for: 2ms, kind: crash, nodes: n3}
expect:
  figures:
    - {figure: writes_in_doubt, at_least: 1}
