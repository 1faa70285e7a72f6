# A round that changes nothing answers without storing what it has read.
# proof: engine/node/coordinator/proposal_batch.c
# - run_all(node, proposer, count, &state);
# + run_all(node, proposer, count, &state); if (state.revision.value != proposer->ballot.value) {
# + for (uint32_t i = 0; i < count; i++) *LIST_ADD(&proposer->round) = proposer->waiting.items[i];
# + batch_complete(node, proposal); return MINT_BELOW_FLOOR; }
# scenario: linearizable/late_accepts by linearizability
name: consensus_failure_writes_nothing
duration: 3157268354ns
cluster:
  partitions: 4
  nodes: 3
  keyspace: {linearizable: true}
  request_timeout: 75ms
  gossip_interval: 30ms
  suspect_after: 100ms
  dead_after: 200ms
  reconnect_after: 10ms
  read_repair: false
  anti_entropy_interval: 5s
  store: {log_segment: 256KiB, memtable: 512, cache: 512, block: 512, compression: none}
network:
  link:
    messages:
      - {kinds: write, latency: {kind: pareto, low: 30ms, high: 3s, shape_hundredths: 60}}
clients:
  - {name: client, count: 8, keys: 3}
operations:
  - {at: 1260019968ns, client: client5, node: n1, get: k0}
  - {at: 1310019968ns, client: client5, node: n1, setnx: k1, size: 128}
  - {at: 1810019968ns, client: client6, node: n3, cas: k0, size: 800}
  - {at: 1877130697ns, client: client7, node: n3, delifeq: k2}
  - {at: 1952690401ns, client: client3, node: n3, cas: k0, size: 128}
  - {at: 2026142639ns, client: client5, node: n3, setnx: k1, size: 128}
  - {at: 2031779250ns, client: client8, node: n3, get: k0}
  - {at: 2088810889ns, client: client8, node: n3, cas: k0, size: 128}
  - {at: 2186416642ns, client: client8, node: n3, get: k1}
faults:
  - {at: 50ms, kind: partition, for: 50ms, groups: [n3, "n1 n2"]}
  - {at: 150ms, kind: crash, nodes: n3, for: 50ms}
  - {at: 250ms, kind: crash, nodes: n3, for: 100ms, how: power}
  - {at: 535011840ns, kind: crash, nodes: n3, for: 192256945ns, how: power}
  - {at: 867228363ns, kind: crash, nodes: n3, for: 195086300ns, how: power}
  - {at: 1183333454ns, kind: partition, for: 176686514ns, groups: [n1, "n2 n3"]}
  - {at: 1410019968ns, kind: partition, for: 50ms, groups: ["n2 n3", n1]}
  - {at: 1510019968ns, kind: partition, for: 50ms, groups: [n3, "n1 n2"], one_way: true}
  - {at: 1550019968ns, kind: partition, for: 164403940ns, groups: [n3, "n1 n2"], one_way: true}
  - {at: 1610019968ns, kind: crash, nodes: n1, for: 50ms}
  - {at: 2038810889ns, kind: partition, for: 194522466ns, groups: ["n1 n3", n2]}
  - {at: 2392602296ns, kind: crash, nodes: n3, for: 106740617ns, how: power}
  - {at: 2662230367ns, kind: crash, nodes: n3, for: 120868859ns, how: power}
  - {at: 2931892493ns, kind: crash, nodes: n3, for: 175375861ns}
expect:
  linearizability: checked
  activity: off
  marks: [value_table_dropped, read_timed_out, proposal_in_doubt]
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 4}
  - {figure: reads, at_least: 6}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 8}
seed_offset: 20
