# A node that owns no copy of a key hands each write of it to an owner. Here owners are killed all
# the time, with such writes in their hands: before they stored them, after, and after they had sent
# them on. Clients speak to nodes that live, and no two of them write one key.
name: owner_dies_with_a_write
proves: a SET or DEL succeeds although the owner that took it is killed
duration: 9s
cluster:
  partitions: 64
  nodes: 6
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
network: {link: {latency: {low: 1ms, high: 4ms}}}
clients:
  - {name: a, nodes: n5, start: 1s, think_time: {low: 0us}, key_prefix: a, mix: {set: 4, remove: 1}}
  - {name: b, nodes: n5, start: 1s, think_time: {low: 0us}, key_prefix: b, mix: {set: 4, get: 1}}
  - {name: c, nodes: n6, start: 1s, think_time: {low: 0us}, key_prefix: c, mix: {set: 4, remove: 1}}
  - {name: d, nodes: n6, start: 1s, think_time: {low: 0us}, key_prefix: d, mix: {set: 4, get: 1}}
faults:
  - {at: 1200ms..1500ms, for: 200ms, kind: crash, nodes: n1}
  - {at: 2200ms..2500ms, for: 200ms, kind: crash, nodes: n2}
  - {at: 3200ms..3500ms, for: 200ms, kind: crash, nodes: n3}
  - {at: 4200ms..4500ms, for: 200ms, kind: crash, nodes: n4}
  - {at: 5200ms..5500ms, for: 200ms, kind: crash, nodes: n1}
  - {at: 6200ms..6500ms, for: 200ms, kind: crash, nodes: n2}
  - {at: 7200ms..7500ms, for: 200ms, kind: crash, nodes: n3}
  - {at: 8200ms..8500ms, for: 200ms, kind: crash, nodes: n4}
expect:
  figures:
    - {figure: writes, at_least: 1000}
    - {figure: writes_in_doubt, at_most: 0}
    - {figure: writes_refused, at_most: 0}
