# Keys of one partition have four copies or two, and those with four are to have one. So while the
# partition moves, some of its owners have no key in common. One that has lost its disk must not
# wait to be compared with such an owner, or the change never ends.
name: owners_without_common_keys
proves: a change of keyspaces ends although a disk is lost meanwhile
duration: 6s
converge_within: 60s
cluster:
  nodes: 6
  partitions: 16
  keyspace: {n: 4, r: 3, w: 2}
  keyspaces: [{name: two, prefix: "two:", n: 2, r: 1, w: 2}]
  anti_entropy_interval: 1s
clients:
  - {count: 2, rate: 50, start: 500ms, stop: 3s, keys: 100, mix: {set: 1, get: 1}}
  - {name: two, count: 2, rate: 50, start: 500ms, stop: 3s, key_prefix: "two:", keys: 100, mix: {set: 1, get: 1}}
faults:
  - {at: 1300ms..1500ms, for: 1s, kind: disk_wipe, nodes: random}
  - {at: 1400ms, kind: reweigh, nodes: "random:3"}
  - {at: 1500ms..2s, kind: keyspaces, cluster: {keyspace: {n: 1, r: 1, w: 1}}}
