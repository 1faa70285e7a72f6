# A sync takes a second, and a proposer repeats its request twice a second. A voter must not save
# its vote anew for each repeat, or it is never on disk and the map cannot change.
# proof: engine/cluster/agreement/agreement_vote.c
# - changed += !is_repeated
# + changed++
name: vote_on_a_disk_slower_than_the_retry
duration: 10ms
converge_within: 33m
cluster:
  nodes: 1
  keyspace: {n: 1, dw: 1}
  partitions: 8
  request_timeout: 5s
  gossip_interval: 100ms
  node_settings:
    - {nodes: n1, disk: {sync_latency: {low: 900ms, high: 1100ms}, unsynced: lost}}
  store: {sync: never, log_segment: 64KiB, memtable: 256, cache: 256, block: 256}
  forms_first: false
faults:
  - {at: 2ms, kind: keyspaces, cluster: {}}
expect: {activity: off}
disk: {write_latency: {low: 3600us}, sync_latency: {low: 80us}, read_latency: {low: 96us}}
network: {link: {latency: {low: 19600us}}}
reaches:
  - {figure: flushes, at_least: 1}
