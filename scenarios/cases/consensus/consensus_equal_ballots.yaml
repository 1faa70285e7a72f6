# A replica promises the same ballot twice.
# proof: engine/node/consensus/acceptor.c
# - if (!timestamp_is_later(ballot, answer.too_low))
# + if (timestamp_is_later(answer.too_low, ballot))
# proof: engine/node/consensus/promises.c
# - CHECK(timestamp_is_later(promise->ballot, promises_of(promises, key)));
# scenario: drawn/drawn_consensus by linearizability ballots
name: consensus_equal_ballots
duration: 2106247842ns
cluster:
  nodes: 3
  founders: 3
  keyspace: {n: 3, linearizable: true}
  partitions: 1
  request_timeout: 326ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 248ms
  reconnect_after: 27ms
  anti_entropy_interval: 2s
  read_repair: true
  limits: {requests: 4}
  clock: {offset: 191ms}
  node_settings: []
  store: {log_segment: 256KiB, compression: none, memtable: 4096, cache: 4096, block: 4096}
network: {connection_timeout: 500ms, link: {latency: {low: 10ms}}}
disk:
  read_latency: {low: 34us}
  sync_latency: {low: 1ms}
  write_latency: {low: 50us}
  unsynced: lost
clients:
  - {name: client, count: 5, keys: 6}
operations:
  - {at: 1822222821ns, client: client3, node: n3, watch: k5, size: 4256}
  - {at: 2043447840ns, client: client1, node: n1, setnx: k5, size: 768}
  - {at: 2043697840ns, client: client5, node: n2, delifeq: k5}
faults:
  - {at: 602453143ns, kind: partition, for: 1440944697ns, groups: [n3, n2]}
  - at: 603859394ns
    kind: crash
    nodes: marked
    for: 34453129ns
    how: kill
    when: {mark: ballot_promised}
  - {at: 741154324ns, kind: leave, nodes: n2}
expect: {activity: off, marks: [update_passed_on, update_unavailable, started_while_streaming]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 2}
  - {figure: restarts, at_least: 1}
