# A replica forgets its promises when it restarts.
# proof: engine/node/consensus/promises.c
# - promises->blanket = promises->ceiling;
# scenario: drawn/drawn_consensus by linearizability ballots
name: consensus_no_ceiling
duration: 450ms
cluster:
  nodes: 3
  founders: 3
  keyspace: {n: 3, linearizable: true}
  partitions: 1
  request_timeout: 300ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 235ms
  reconnect_after: 17ms
  anti_entropy_interval: 200ms
  read_repair: true
  limits: {}
  clock: {offset: 42ms}
  node_settings: []
  store: {memtable: 8192, cache: 8192, block: 8192, log_segment: 256KiB, compression: none}
network: {connection_timeout: 500ms, link: {latency: {low: 2ms}}}
disk:
  sync_latency: {low: 19ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
clients:
  - {name: client, count: 3, keys: 1}
operations:
  - {at: 80ms, client: client2, node: n1, delifeq: k0}
  - {at: 170ms, client: client3, node: n1, setnx: k0, size: 594, ttl: 362ms}
  - {at: 440ms, client: client1, node: n1, get: k0}
faults:
  - {at: 170ms, kind: crash, nodes: marked, for: 10ms, how: power, when: {mark: proposal_stored}}
expect: {activity: off, marks: [restarted, update_owner_lost, log_tail_rewritten]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
