# A key that gets another deadline keeps its former entry in the index of deadlines.
# proof: engine/node/replica/gc/expiry.c
# - if (due_before != 0 && due_before != due)
# + if (due_before != 0 && due == 0)
# scenario: disks/backup_of_counters by expiry
name: expiry_index_keeps_old_entry
duration: 25300us
converge_within: 120s
cluster: {nodes: 1}
clients:
  - {name: session, count: 1, key_prefix: s}
operations:
  - {at: 15ms, client: session1, setnx: s0, ttl: 6710s}
  - {at: 25ms, client: session1, expire: s0}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
expect: {marks: [update_acknowledged, update_has_read, update_applied]}
