# On real nodes each of these is a subcommand of `dunlin`.
name: operated
proves: backups, a restore, a join, a removal and a change of keyspace lose nothing under load
duration: 14s
cluster:
  nodes: 4
  founders: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  gossip_interval: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1s
clients:
  - {name: plain, count: 3, rate: 60, keys: 300, mix: {get: 2, set: 4, remove: 1}}
  - {name: causal, count: 2, rate: 30, keys: 30, key_prefix: c, mix: {read: 1, put: 4, delete: 1}}
faults:
  - {at: 1s, kind: checkpoint, nodes: n2}
  - {at: 2s, kind: backup, nodes: n1}
  - {at: 5s, for: 300ms, kind: restore, nodes: n2}
  - {at: 7s, kind: join, nodes: n4}
  - {at: 10s, kind: leave, nodes: n1}
  - {at: 12s, kind: keyspaces, cluster: {keyspace: {n: 3, r: 2, w: 3, sloppy: false}}}
expect:
  durability: checked
  figures:
    - {figure: backups, at_least: 1}
    - {figure: restores, at_least: 1}
