# An update whose proposal is in doubt runs again in the next round.
# proof: engine/node/consensus/proposer.c
# - if (update.has_changed) return false;
# proof: engine/node/coordinator/proposal_batch.c
# - struct request *update = batch_update(node, &round, i); if (update != NULL &&
# - !proposer_retry(proposer_of(proposal), round.items[i]))
# + struct request *update = batch_update(node, &round, i); if (update != NULL) update->phase =
# + REQUEST_QUEUED; if (update != NULL && !proposer_retry(proposer_of(proposal), round.items[i]))
# scenario: drawn/drawn_consensus by linearizability regular_reads phantom_values
name: consensus_runs_again
duration: 666613813ns
cluster:
  nodes: 5
  founders: 5
  keyspace: {n: 2, linearizable: true}
  partitions: 2
  request_timeout: 186ms
  gossip_interval: 50ms
  suspect_after: 200ms
  dead_after: 479ms
  reconnect_after: 34ms
  anti_entropy_interval: 200ms
  read_repair: false
  limits: {requests: 16}
  node_settings: []
  store: {log_segment: 256KiB}
network:
  connection_timeout: 500ms
  link:
    latency: {low: 200us, high: 4ms}
    messages:
      - {kinds: write, latency: {kind: pareto, low: 3ms, high: 1s, shape_hundredths: 100}}
disk: {sync_latency: {low: 500us, high: 12ms}, unsynced: lost}
clients:
  - {name: client, count: 6, keys: 6}
operations:
  - {at: 49558459ns, client: client3, node: n3, get: k5}
  - {at: 49558965ns, client: client6, node: n1, setnx: k3, size: 16}
  - {at: 49611631ns, client: client1, node: n1, get: k1}
  - {at: 49631255ns, client: client5, node: n5, get: k4}
  - {at: 49645885ns, client: client4, node: n4, remove: k0}
  - {at: 49890628ns, client: client2, node: n2, get: k0}
  - {at: 59838787ns, client: client3, node: n3, watch: k1, size: 16}
  - {at: 62587359ns, client: client1, node: n1, setnx: k0, size: 16}
  - {at: 63644289ns, client: client2, node: n2, watch: k2, size: 16}
  - {at: 64610680ns, client: client5, node: n5, watch: k2, size: 16}
  - {at: 88173129ns, client: client1, node: n1, watch: k1, size: 16}
  - {at: 88546747ns, client: client4, node: n4, watch: k4, size: 16}
  - {at: 96068051ns, client: client3, node: n3, remove: k0}
  - {at: 102039273ns, client: client2, node: n2, watch: k5}
  - {at: 107282174ns, client: client5, node: n5, delifeq: k3}
  - {at: 112953170ns, client: client6, node: n1, get: k5}
  - {at: 132219540ns, client: client6, node: n1, get: k2}
  - {at: 132638355ns, client: client4, node: n4, setnx: k4, size: 16}
  - {at: 139093154ns, client: client5, node: n5, watch: k3}
  - {at: 139137968ns, client: client6, node: n1, get: k4}
  - {at: 139892151ns, client: client3, node: n3, remove: k4}
  - {at: 141439598ns, client: client1, node: n1, setnx: k4, size: 16}
  - {at: 143758581ns, client: client3, node: n3, setnx: k2}
  - {at: 144133697ns, client: client5, node: n5, remove: k0}
  - {at: 145076818ns, client: client4, node: n4, setnx: k1, size: 16}
  - {at: 145759212ns, client: client6, node: n1, setnx: k5, size: 16}
  - {at: 148811160ns, client: client3, node: n3, remove: k2}
  - {at: 150608781ns, client: client6, node: n1, setnx: k5, size: 16}
  - {at: 151858460ns, client: client4, node: n4, setnx: k2, size: 16}
  - {at: 153231998ns, client: client1, node: n1, watch: k2}
  - {at: 155712324ns, client: client6, node: n1, remove: k2}
  - {at: 156141863ns, client: client1, node: n1, get: k4}
  - {at: 163116945ns, client: client5, node: n5, delifeq: k5}
  - {at: 165346771ns, client: client1, node: n1, delifeq: k0}
  - {at: 167718758ns, client: client5, node: n5, get: k2}
  - {at: 172131215ns, client: client5, node: n5, watch: k0}
  - {at: 172827276ns, client: client1, node: n1, delifeq: k4}
  - {at: 177535326ns, client: client5, node: n5, get: k2}
  - {at: 180408122ns, client: client1, node: n1, delifeq: k5}
  - {at: 187451526ns, client: client5, node: n5, get: k5}
  - {at: 187676690ns, client: client1, node: n1, setnx: k4, size: 16}
  - {at: 201546124ns, client: client5, node: n5, watch: k3}
  - {at: 250147420ns, client: client1, node: n1, remove: k4}
  - {at: 270117530ns, client: client1, node: n1, delifeq: k3}
  - {at: 273915233ns, client: client3, node: n3, setnx: k4, size: 16}
  - {at: 276418032ns, client: client5, node: n5, setnx: k1, size: 16}
  - {at: 296484451ns, client: client2, node: n2, setnx: k3, size: 16}
  - {at: 327806237ns, client: client3, node: n3, get: k2}
  - {at: 331793246ns, client: client3, node: n3, get: k4}
  - {at: 337641329ns, client: client3, node: n3, get: k1}
  - {at: 342376923ns, client: client5, node: n5, watch: k0}
  - {at: 342654662ns, client: client6, node: n1, watch: k5}
  - {at: 345002769ns, client: client3, node: n3, delifeq: k4}
  - {at: 345199090ns, client: client4, node: n4, get: k1}
faults:
  - {at: 110238668ns, kind: partition, for: 15750006ns, groups: [n3, "n1 n2 n4 n5"]}
  - at: 111238670ns
    kind: crash
    nodes: marked
    for: 10625003ns
    how: kill
    when: {mark: ballot_promised}
  - {at: 113238671ns, kind: partition, for: 250000104ns, groups: [n2, n3]}
  - {at: 141363680ns, kind: partition, for: 15750003ns, groups: [n5, "n1 n2 n3 n4"]}
  - {at: 172488688ns, kind: pause, nodes: n4, for: 15750010ns}
  - at: 186613694ns
    kind: partition
    for: 2125004ns
    groups: [marked, "n1 n2 n3 n4 n5"]
    when: {mark: proposal_prepared}
  - {at: 186863695ns, kind: reweigh, nodes: n1}
  - {at: 203613706ns, kind: cut, from: n5, to: n2}
  - {at: 216613718ns, kind: pause, nodes: marked, for: 2500001ns, when: {mark: proposal_prepared}}
  - {at: 234738728ns, kind: partition, for: 15750005ns, groups: ["n1 n3 n4", "n2 n5"]}
  - {at: 265863737ns, kind: cut, from: n5, to: n4}
  - {at: 292988750ns, kind: leave, nodes: n3}
  - {at: 296988754ns, kind: pause, nodes: n2, for: 15750007ns}
  - {at: 328113766ns, kind: pause, nodes: n4, for: 15750002ns}
  - {at: 351738770ns, kind: disk_wipe, nodes: marked, for: 1250002ns, when: {mark: ballot_promised}}
  - {at: 359238774ns, kind: pause, nodes: n5, for: 15750006ns}
  - {at: 390363783ns, kind: partition, for: 15750003ns, groups: [n4, "n1 n2 n3 n5"]}
  - {at: 421488789ns, kind: cut, from: n5, to: n2}
  - {at: 452613796ns, kind: partition, for: 15750005ns, groups: ["n1 n3 n4 n5", n2]}
  - at: 466863799ns
    kind: partition
    for: 6625001ns
    groups: [marked, "n1 n2 n3 n4 n5"]
    when: {mark: ballot_promised}
  - {at: 483738803ns, kind: cut, from: n3, to: n1}
  - {at: 514863813ns, kind: pause, nodes: n1, for: 15750001ns}
expect: {activity: off, marks: [map_skipped, paxos_voter_behind, read_timed_out]}
reaches:
  - {figure: writes, at_least: 11}
  - {figure: reads, at_least: 16}
  - {figure: restarts, at_least: 1}
seed_offset: 60
