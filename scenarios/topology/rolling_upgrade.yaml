# Proves that a cluster goes from the old program to this one under load. The nodes are upgraded one
# by one, and n2 goes back and forth. Meanwhile a disk is replaced, which must raise nothing. The
# first raise comes too early and is refused. After the second, the old program refuses to start.
#
# No request through a running node fails, but for increments whose owner loses its disk. About 1 %
# fail because their node is down, is closing their connection, or has lost it with its power.
name: rolling_upgrade
proves: an upgrade fails no request at a running node, and any node can go back until the raise
duration: 16s

cluster:
  nodes: 3
  partitions: 16
  gossip_interval: 200ms
  anti_entropy_interval: 1s
  node_settings: [{nodes: all, old_program: true}]

clients:
  - {name: client, count: 3, start: 500ms, rate: 60, keys: 50, retries: 2, mix: {get: 1, set: 2}}
  - {name: early, start: 500ms, stop: 10500ms, rate: 10, key_prefix: e, keys: 5, mix: {incr: 1}}
  - name: late
    count: 3
    start: 12s
    rate: 60
    key_prefix: c
    keys: 10
    retries: 2
    ttl: 1s..5s
    mix: {incr: 4, expire: 1, get: 2}

faults:
  - {at: 1s..1200ms, for: 300ms, kind: upgrade, nodes: n1}
  - {at: 2s..2200ms, for: 300ms, kind: upgrade, nodes: n2}
  - {at: 2800ms, kind: raise_version}
  - {at: 5s..5200ms, for: 300ms, kind: downgrade, nodes: n2}
  - {at: 6s..6200ms, for: 300ms, kind: upgrade, nodes: n3}
  - {at: 7s, for: 300ms, kind: disk_wipe, nodes: n1}
  - {at: 9s..9200ms, for: 300ms, kind: upgrade, nodes: n2}
  - {at: 11s, kind: raise_version}
  - {at: 14s, for: 300ms, kind: downgrade, nodes: random}

expect:
  figures:
    - {figure: outdated_programs, at_least: 1, at_most: 1}
    - {figure: failures_at_running_nodes, clients: client, at_most: 0}
    - {figure: failures_at_running_nodes, clients: late, at_most: 0}
    - {figure: writes, clients: early, at_least: 50}
    - {figure: updates_applied, at_least: 100}
