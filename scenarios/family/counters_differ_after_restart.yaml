# KeyDB: three masters took increments of one counter, and one of them was restarted meanwhile. In
# the end two had 26,359, and the third 17,163.
# https://github.com/Snapchat/KeyDB/issues/111
# Dunlin: replicas exchange each actor's sum, not the increments, so a copy may be missed or come
# twice. A restarted node is a new actor.
name: counters_differ_after_restart
proves: a counter is the same everywhere, and holds each increment once, after its owners restarted
duration: 8s
cluster:
  nodes: 3
  anti_entropy_interval: 500ms
clients:
  - {name: counter, count: 3, rate: 200, start: 500ms, keys: 1, mix: {incr: 9, get: 1}}
faults:
  - {at: 1s..1500ms, for: 1s, kind: stop, nodes: "pick:1"}
  - {at: 3s..3500ms, for: 1s, kind: crash, how: kill, nodes: "pick:2"}
  - {at: 5s..5500ms, for: 1s, kind: crash, how: kill, nodes: "pick:3"}
expect:
  durability: checked
  figures:
    - {figure: updates_applied, at_least: 600}
