# While a key moves, a prepare needs only the replicas that answer reads.
# proof: engine/node/consensus/ballot_round.c
# - return quorum_can_reach_w(quorum, voters, NULL) &&
# + return (round->prepares || quorum_can_reach_w(quorum, voters, NULL)) &&
# scenario: drawn/drawn_consensus by linearizability ballots
name: consensus_prepares_one_side
duration: 6961673862ns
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
  limits: {requests: 16}
  clock: {offset: 191ms}
  node_settings: []
  store: {log_segment: 256KiB, compression: none, memtable: 64, cache: 64, block: 64}
network: {connection_timeout: 500ms, link: {latency: {low: 2500us}}}
disk:
  sync_latency: {low: 4ms}
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
clients:
  - {name: client, count: 3, keys: 6}
operations:
  - {at: 5219633789ns, client: client3, node: n2, setnx: k4, size: 512}
  - {at: 5519633789ns, client: client3, node: n2, delifeq: k4}
  - {at: 5712457818ns, client: client2, node: n3, setnx: k4, size: 512}
  - {at: 5842271611ns, client: client1, node: n2, watch: k4, size: 800}
  - {at: 6665047863ns, client: client1, node: n2, get: k4}
faults:
  - {at: 100ms, kind: partition, for: 200ms, groups: [n1, n2]}
  - {at: 200ms, kind: partition, for: 200ms, groups: [n1, n2]}
  - {at: 404210936ns, kind: partition, for: 253507818ns, groups: [n3, n1]}
  - {at: 504210936ns, kind: partition, for: 253507818ns, groups: [n1, n2]}
  - {at: 596851553ns, kind: join, nodes: n1}
  - {at: 653507818ns, kind: partition, for: 208421872ns, groups: [n1, n2]}
  - {at: 761929690ns, kind: partition, for: 208421874ns, groups: [n2, n3]}
  - {at: 866140628ns, kind: partition, for: 208421872ns, groups: [n3, n1]}
  - {at: 966140628ns, kind: partition, for: 212632808ns, groups: [n1, n2]}
  - {at: 1070351564ns, kind: partition, for: 212632808ns, groups: [n1, n2]}
  - {at: 1078773436ns, kind: partition, for: 212632808ns, groups: [n2, n3]}
  - {at: 1182984372ns, kind: partition, for: 212632808ns, groups: [n2, n3]}
  - {at: 1287195308ns, kind: partition, for: 257718755ns, groups: [n3, n1]}
  - {at: 1391406244ns, kind: partition, for: 257718755ns, groups: [n1, n2]}
  - {at: 1399828116ns, kind: partition, for: 257718755ns, groups: [n2, n3]}
  - {at: 1549124999ns, kind: partition, for: 212632808ns, groups: [n2, n3]}
  - {at: 1653335935ns, kind: partition, for: 212632808ns, groups: [n2, n3]}
  - {at: 1757546871ns, kind: partition, for: 212632808ns, groups: [n3, n1]}
  - {at: 1765968743ns, kind: partition, for: 212632808ns, groups: [n3, n1]}
  - {at: 1870179679ns, kind: partition, for: 257718757ns, groups: [n2, n3]}
  - {at: 1974390615ns, kind: partition, for: 302804706ns, groups: [n2, n3]}
  - {at: 2046359343ns, kind: partition, for: 3830380649ns, groups: [n3, n2]}
  - at: 2052484345ns
    kind: crash
    nodes: marked
    for: 150062508ns
    how: kill
    when: {mark: ballot_promised}
  - {at: 2123687500ns, kind: partition, for: 302804707ns, groups: [n2, n3]}
  - {at: 2132109372ns, kind: partition, for: 302804707ns, groups: [n1, n3]}
  - {at: 2281406257ns, kind: partition, for: 257718758ns, groups: [n3, n1]}
  - at: 2340359360ns
    kind: disk_wipe
    nodes: marked
    for: 30625002ns
    when: {mark: ballot_promised}
  - {at: 2430703143ns, kind: partition, for: 212632808ns, groups: [n2, n3]}
  - {at: 2534914079ns, kind: partition, for: 257718755ns, groups: [n2, n3]}
  - {at: 2543335951ns, kind: partition, for: 257718755ns, groups: [n1, n2]}
  - {at: 2647546887ns, kind: partition, for: 257718755ns, groups: [n1, n3]}
  - {at: 2740187486ns, kind: leave, nodes: n2}
  - {at: 2796843770ns, kind: partition, for: 212632808ns, groups: [n3, n1]}
  - {at: 2901054706ns, kind: partition, for: 212632808ns, groups: [n2, n3]}
  - {at: 2909476578ns, kind: partition, for: 212632808ns, groups: [n2, n1]}
  - {at: 3013687514ns, kind: partition, for: 257718758ns, groups: [n1, n2]}
  - {at: 3117898450ns, kind: partition, for: 286429735ns, groups: [n1, n3]}
  - at: 3180679672ns
    kind: crash
    nodes: marked
    for: 194937536ns
    how: power
    when: {mark: ballot_promised}
  - {at: 3267195336ns, kind: partition, for: 241343785ns, groups: [n3, n1]}
  - {at: 3275617208ns, kind: partition, for: 241343785ns, groups: [n1, n2]}
  - {at: 3408539121ns, kind: partition, for: 212632808ns, groups: [n2, n1]}
  - {at: 3512750057ns, kind: partition, for: 212632808ns, groups: [n1, n2]}
  - {at: 3616960993ns, kind: partition, for: 220513697ns, groups: [n1, n3]}
  - {at: 3625382865ns, kind: partition, for: 220513697ns, groups: [n3, n2]}
  - {at: 3729593801ns, kind: partition, for: 220513697ns, groups: [n1, n2]}
  - {at: 3841685626ns, kind: partition, for: 250531294ns, groups: [n2, n1]}
  - {at: 3945896562ns, kind: partition, for: 250531294ns, groups: [n1, n2]}
  - {at: 3954318434ns, kind: partition, for: 250531294ns, groups: [n2, n3]}
  - {at: 4054318434ns, kind: reweigh, nodes: n2}
  - {at: 4096427856ns, kind: partition, for: 225798316ns, groups: [n3, n2]}
  - {at: 4200638792ns, kind: partition, for: 225798316ns, groups: [n1, n2]}
  - {at: 4318015236ns, kind: partition, for: 208421872ns, groups: [n2, n1]}
  - {at: 4326437108ns, kind: partition, for: 208421874ns, groups: [n2, n1]}
  - {at: 4530648046ns, kind: partition, for: 212632808ns, groups: [n3, n2]}
  - {at: 4634858982ns, kind: partition, for: 212632808ns, groups: [n1, n2]}
  - {at: 4643280854ns, kind: partition, for: 212632808ns, groups: [n3, n2]}
  - {at: 4747491790ns, kind: partition, for: 212632808ns, groups: [n2, n1]}
  - {at: 4851702726ns, kind: partition, for: 212632808ns, groups: [n2, n3]}
  - {at: 4955913662ns, kind: partition, for: 212632808ns, groups: [n3, n2]}
  - {at: 4964335534ns, kind: partition, for: 212632808ns, groups: [n1, n3]}
  - {at: 5068546470ns, kind: partition, for: 243287319ns, groups: [n3, n2]}
  - {at: 5611833789ns, kind: partition, for: 450us, groups: [n3, n2]}
  - {at: 5761130672ns, kind: partition, for: 257718764ns, groups: [n1, n3]}
  - {at: 5769552544ns, kind: partition, for: 257718766ns, groups: [n3, n1]}
  - at: 5794052485ns
    kind: crash
    nodes: marked
    for: 101062509ns
    how: kill
    when: {mark: proposal_stored}
  - {at: 5918849436ns, kind: partition, for: 212632810ns, groups: [n2, n1]}
  - {at: 6023060372ns, kind: partition, for: 212632810ns, groups: [n1, n3]}
  - {at: 6127271310ns, kind: partition, for: 212632808ns, groups: [n3, n2]}
  - {at: 6135693182ns, kind: partition, for: 208471873ns, groups: [n2, n1]}
  - {at: 6239904118ns, kind: partition, for: 104360937ns, groups: [n3, n1]}
  - {at: 6344115055ns, kind: partition, for: 250us, groups: [n2, n1]}
  - {at: 6353036927ns, kind: partition, for: 204210936ns, groups: [n3, n1]}
  - {at: 6453036927ns, kind: partition, for: 208636935ns, groups: [n1, n2]}
  - {at: 6553036927ns, kind: partition, for: 208636935ns, groups: [n2, n1]}
  - {at: 6657462926ns, kind: partition, for: 204210936ns, groups: [n3, n1]}
expect: {activity: off, marks: [read_not_calm, read_out_of_sync, earlier_disk_heard_of]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
