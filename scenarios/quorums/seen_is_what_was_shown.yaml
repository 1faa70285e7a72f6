# Proves that a context covers what its client was shown or wrote, and nothing that others wrote
# beside that. All this happens within 100 ms, the time from n1 to n2:
#
#     n1  has "a"   a reader asks   "b" takes its place   the stranger writes "c" beside "b"
#     n2  has "a"   the stranger writes "d" after "c"     the reader's question arrives
#
# The stranger has never seen "a". If its context covered "a", because "b" took its place on n1,
# then "d" would remove "a" from n2. The reader would find neither "b" on n1 nor "a" on n2.
name: seen_is_what_was_shown
proves: whoever writes after its own write removes nothing that it has not seen
duration: 2s
cluster:
  checks_strict: false
  nodes: 2
  keyspace: {n: 2, r: 2, w: 1, sloppy: false, strict: true}
clients:
  - {name: owner, count: 1, context: last}
  - {name: stranger, count: 1, context: last}
  - {name: reader, count: 1}
operations:
  - {at: 500ms, client: owner1, node: n1, put: k0}
  - {at: 800ms, client: reader1, node: n1, read: k0}
  - {at: 810ms, client: owner1, node: n1, put: k0}
  - {at: 820ms, client: stranger1, node: n1, put: k0}
  - {at: 850ms, client: stranger1, node: n2, put: k0}
faults:
  - {at: 700ms, for: 500ms, kind: link, from: n1, to: n2, link: {latency: {low: 100ms}}, one_way: true}
expect:
  figures:
    - {figure: siblings_at_end_max, at_least: 2}
