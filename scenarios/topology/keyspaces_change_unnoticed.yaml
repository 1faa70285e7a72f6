# Proves that no client notices when keyspaces get other promises: one copy becomes three, then
# five, then two, while a node joins and another one leaves. Each request is answered.
name: keyspaces_change_unnoticed
proves: no request fails because n, r and w change
duration: 16s
converge_within: 60s
cluster:
  nodes: 6
  founders: 5
  keyspace: {n: 1}
  keyspaces: [{name: strict, prefix: "s:", n: 3, r: 2, w: 2, strict: true, sloppy: false}]
  partitions: 16
clients:
  - {count: 4, nodes: "n1 n3 n4 n5", node: any, start: 1s, rate: 100, keys: 200, mix: {set: 2, get: 3, put: 1, remove: 1}}
  - {name: strict, count: 3, nodes: "n1 n3 n4 n5", node: any, start: 1s, rate: 60, keys: 60, key_prefix: "s:", mix: {set: 1, get: 2, put: 1}}
faults:
  - {at: 2s..3s, kind: keyspaces, cluster: {keyspace: {n: 3, r: 2, w: 2}}}
  - {at: 5s..6s, kind: keyspaces, cluster: {keyspace: {n: 5, r: 1, w: 5}, keyspaces: [{name: strict, prefix: "s:", n: 5, r: 3, w: 3, strict: true, sloppy: false}]}}
  - {at: 5s..8s, kind: join, nodes: n6}
  - {at: 9s..10s, kind: keyspaces, cluster: {keyspace: {n: 2, r: 2, w: 1}, keyspaces: [{name: strict, prefix: "s:", n: 3, r: 3, w: 2, strict: true, sloppy: false}]}}
  - {at: 11s..13s, kind: leave, nodes: n2}
expect:
  figures:
    - {figure: availability_permille, clients: client, at_least: 1000}
    - {figure: availability_permille, clients: strict, at_least: 1000}
