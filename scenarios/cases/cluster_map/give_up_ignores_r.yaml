# A commit gives up a leaver that is only cut off, and answers reads alone.
# proof: engine/cluster/give_up.c
# - if (company.gone >= keyspace->r)
# + if (company.gone > keyspace->r)
# scenario: topology/leaver_is_a_quorum by regular_reads
name: give_up_ignores_r
duration: 11s
cluster:
  nodes: 4
  partitions: 4
  keyspace: {n: 3, sloppy: false, r: 1, w: 3}
  request_timeout: 25ms
  gossip_interval: 80ms
  suspect_after: 250ms
  dead_after: 250ms
  store: {log_segment: 256KiB, compression: none, memtable: 8192, cache: 8192, block: 8192}
clients:
  - {name: far, count: 1, in_flight: 4096, keys: 10}
  - {name: near, count: 1, in_flight: 4096, keys: 10}
operations:
  - {at: 867968396ns, client: near1, node: n3, put: k7, size: 400}
  - {at: 7760747752ns, client: near1, node: n2, put: k7, size: 400}
  - {at: 7933193666ns, client: far1, node: n1, read: k7}
faults:
  - {at: 872708396ns, kind: leave, nodes: n1}
  - {at: 1s, kind: partition, for: 9500ms, groups: ["n1 far1", "n2 n3 n4"]}
expect:
  activity: off
  stale_reads: checked
  marks: [streamed_not_synced, session_stopped, session_repaired]
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 3}
