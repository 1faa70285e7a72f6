# A replica calls a key idle although a promise is open.
# proof: engine/node/consensus/acceptor.c
# - return !timestamp_is_later(promised, accepted);
# + return has_object || !timestamp_is_later(promised, accepted);
# scenario: drawn/drawn_consensus by linearizability ballots
name: consensus_read_ignores_promise
duration: 286700us
cluster: {nodes: 3, keyspace: {linearizable: true}, partitions: 2}
network:
  link:
    latency: {low: 200us, high: 8ms}
    messages:
      - kinds: "write read_reply"
        latency: {kind: pareto, low: 10ms, high: 1s, shape_hundredths: 100}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: client, count: 2}
operations:
  - {at: 7200us, client: client1, delifeq: k0}
  - {at: 100ms, client: client1, get: k0}
  - {at: 100ms, client: client2, setnx: k0}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 2}
expect: {marks: [ballot_rejected, update_forwarded, delete_minted]}
