# A replica votes for a proposal although it has a later promise or value.
# proof: engine/node/consensus/acceptor.c
# - bool is_vote = acceptor_would_accept(acceptor, key, ballot, latest);
# + bool is_vote = ballot.value != 0;
# scenario: drawn/drawn_consensus by linearizability ballots
name: consensus_every_ack_counts
duration: 164900us
cluster: {nodes: 3, keyspace: {linearizable: true}, partitions: 2}
network:
  link:
    messages:
      - kinds: "write read_reply"
        latency: {kind: pareto, low: 10ms, high: 1s, shape_hundredths: 100}
    latency: {low: 8ms}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: client, count: 2}
operations:
  - {at: 70ms, client: client1, node: n2, watch: k0}
  - {at: 100ms, client: client2, remove: k0}
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 1}
expect: {marks: [delete_minted, write_acknowledged, proposal_chosen]}
