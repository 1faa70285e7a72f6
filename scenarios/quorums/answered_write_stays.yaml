# Proves that an answered SET passes nothing that was written after it. n1 takes a DSET of k0, which
# waits for a second copy on disk, 30 ms away. A SET takes its place and is answered at once. Then a
# client that has seen neither writes k0 on n2. The first write is now to come after that one, and
# its place is taken: the SET must stay where it is.
name: answered_write_stays
proves: a write that waits for a later timestamp does not take an answered one along
duration: 1s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 1}
clients:
  - {name: durable, count: 1, nodes: n1, context: last, request: {dw: 2}}
  - {name: quick, count: 1, nodes: n1}
  - {name: other, count: 1, nodes: n2}
operations:
  - {at: 500ms, client: durable1, put: k0}
  - {at: 505ms, client: quick1, set: k0}
  - {at: 510ms, client: other1, put: k0}
faults:
  - {at: 400ms, for: 400ms, kind: link, from: n1, to: n2 n3, link: {latency: {low: 30ms}}}
expect:
  figures:
    - {figure: siblings_at_end_max, at_least: 2}
