# Proves that links can be replaced under load, as after a renewal of certificates. Links are slow,
# so requests are always on their way on them. In the second half a member is down, and every
# request needs the one link that is left: some are refused then, but none is in doubt.
name: links_renewed
proves: a node that replaces a link leaves no write or increment in doubt
duration: 9s
cluster:
  nodes: 3
  partitions: 16
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
network: {link: {latency: {low: 5ms, high: 20ms}}}
clients:
  - {name: counter, count: 8, rate: 200, nodes: n1 n2, start: 1s, keys: 20, mix: {incr: 1}}
  - {name: writer, count: 8, rate: 200, nodes: n1 n2, start: 1s, keys: 500, key_prefix: "w:", mix: {set: 1}}
faults:
  - {at: 2s..2500ms, kind: relink, nodes: all}
  - {at: 3s..3500ms, kind: relink, nodes: all}
  - {at: 4s, for: 4500ms, kind: stop, nodes: n3}
  - {at: 6s..6500ms, kind: relink, nodes: n1}
  - {at: 7s..7500ms, kind: relink, nodes: n2}
expect:
  figures:
    - {figure: operations, at_least: 1000}
    - {figure: writes_in_doubt, at_most: 0}
reaches:
  - {figure: relinks, at_least: 8}
