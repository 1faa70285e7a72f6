# The only member that keeps its disk has a flipped bit in a table, and restarts. It has not lost
# its record of the others' disks, so their loss must be reported.
# proof: engine/node/replica/loss/incomplete.c
# - if (is_news && record->id != incomplete->directories.own)
# + if (false)
name: damaged_member_remembers_lost_disks
duration: 4s
cluster:
  partitions: 4
  gossip_interval: 100ms
  store: {memtable: 4KiB, block: 256}
clients: [{name: writer, count: 1, rate: 50, stop: 1s, keys: 50, mix: {set: 1}}]
faults:
  - {at: 1200ms, kind: bit_rot, nodes: n3, files: table}
  - {at: 1300ms, kind: crash, nodes: n3, for: 10ms}
  - {at: 2s, kind: disk_wipe, nodes: n1 n2, for: 10ms}
expect: {margins: checked}
