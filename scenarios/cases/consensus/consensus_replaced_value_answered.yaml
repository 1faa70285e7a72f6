# An owner answers for an outbid value although another owner has replaced it.
# proof: engine/node/consensus/proposer.c
# - return proposer->round.count > 0 && latest.value != proposer->proposed.value;
# + return proposer->round.count > 0 && latest.value == 0;
# scenario: linearizable/late_accepts by linearizability regular_reads
name: consensus_replaced_value_answered
seed_offset: 7
duration: 10s
cluster:
  partitions: 64
  nodes: 3
  keyspace: {linearizable: true}
  request_timeout: 150ms
  gossip_interval: 30ms
  suspect_after: 100ms
  dead_after: 200ms
  reconnect_after: 10ms
  read_repair: false
  anti_entropy_interval: 5s
network:
  link:
    messages: [{kinds: write, latency: {kind: pareto, low: 30ms, high: 3s, shape_hundredths: 60}}]
clients:
  - {count: 6, failover: false, think_time: 10ms..60ms, keys: 3, value_size: 16,
     mix: {get: 6, setnx: 2, cas: 2, delifeq: 1}}
faults:
  - {at: 500ms, for: 9s, kind: random, every: 500ms, lasting: 300ms, kinds: [crash, partition]}
expect:
  linearizability: checked
  marks: [proposal_in_doubt]
