# Large writes queue at slow disks while only a few bytes are repaired. Half of that rate must not
# become the limit of streams, or the sessions of a join and a change of keyspaces stall for an
# hour.
# proof: case trickle_of_repairs_stops_a_refill
name: trickle_of_repairs_stops_a_join
duration: 5050580638ns
seed_offset: 148189
cluster:
  nodes: 4
  founders: 3
  keyspace: {dw: 0, sloppy: false, strict: false, n: 3, r: 3, w: 1}
  keyspaces:
    - {name: o, prefix: k1, n: 1, sloppy: false}
  partitions: 2
  request_timeout: 181ms
  gossip_interval: 74ms
  suspect_after: 216ms
  dead_after: 227ms
  handoff_interval: 814ms
  anti_entropy_interval: 300ms
  read_repair: false
  store: {sync: always, log_segment: 256KiB, memtable: 8192, cache: 8192, block: 8192}
network: {link: {latency: {low: 200us, high: 2ms}}}
disk: {sync_latency: {low: 1ms, high: 40ms}}
clients:
  - {name: loyal, count: 2, in_flight: 2048, keys: 200}
  - {name: roaming, count: 2, in_flight: 2048, keys: 200}
operations:
  - {at: 281500551ns, client: loyal1, node: n1, set: k143, size: 89427}
  - {at: 308763928ns, client: loyal2, node: n1, get: k81}
  - {at: 324240423ns, client: roaming1, node: n2, set: k98, size: 161}
  - {at: 339301668ns, client: roaming2, node: n3, get: k160}
  - {at: 458047743ns, client: loyal2, node: n1, set: k190, size: 84485}
  - {at: 476214907ns, client: loyal1, node: n1, set: k64, size: 206011}
  - {at: 506791272ns, client: roaming2, node: n3, remove: k87}
  - {at: 519985235ns, client: loyal1, node: n1, set: k155, size: 500498}
  - {at: 543080979ns, client: roaming2, node: n2, set: k129, size: 1915}
  - {at: 645839702ns, client: loyal1, node: n1, put: k45, size: 437981}
  - {at: 1580734536ns, client: roaming2, node: n2, remove: k90}
  - {at: 2943643513ns, client: roaming1, node: n2, remove: k52}
  - {at: 3099348915ns, client: loyal2, node: n1, put: k87}
  - {at: 3182468668ns, client: loyal1, node: n1, put: k59}
  - {at: 3186455517ns, client: roaming1, node: n2, put: k101}
  - {at: 3251841247ns, client: roaming1, node: n1, remove: k129}
  - {at: 3266449425ns, client: roaming1, node: n1, get: k131}
  - {at: 3303472124ns, client: loyal1, node: n1, remove: k98}
  - {at: 3320310159ns, client: roaming1, node: n1, set: k101, size: 174698}
  - {at: 3444790445ns, client: loyal1, node: n1, set: k70, size: 44380}
  - {at: 3453466870ns, client: loyal1, node: n1, set: k4, size: 66946}
  - {at: 3472758525ns, client: roaming1, node: n1, remove: k55}
  - {at: 3926824810ns, client: roaming1, node: n2, get: k45}
  - {at: 3951899498ns, client: loyal2, node: n1, put: k4}
  - {at: 4322392448ns, client: roaming2, node: n3, get: k166}
  - {at: 4335662106ns, client: roaming2, node: n3, get: k2}
  - {at: 4346271623ns, client: loyal1, node: n1, put: k184, size: 54}
faults:
  - at: 1329500us
    kind: keyspaces
    cluster:
      keyspace: {n: 3, r: 3, w: 1}
      keyspaces:
        - {name: o, prefix: k1, n: 1, sloppy: false}
        - {name: p, prefix: k2, n: 3, sloppy: false}
  - {at: 1741851us, kind: disk, nodes: n2, for: 3900us, disk: {capacity: 4KiB}}
  - {at: 2322240us, kind: pause, nodes: n1, for: 679954080ns}
  - {at: 2946534080ns, kind: join, nodes: n4}
  - {at: 3000404080ns, kind: partition, for: 236973128ns, groups: ["n1 loyal1 loyal2", "n2 n3 n4"]}
  - at: 3001694080ns
    kind: keyspaces
    cluster:
      keyspace: {n: 3, r: 3, w: 1}
      keyspaces:
        - {name: o, prefix: k1, n: 1, sloppy: false}
        - {name: p, prefix: k2, n: 2, sloppy: false}
  - {at: 3002994080ns, kind: crash, nodes: n2, for: 1460970626ns, how: power}
expect:
  activity: off
  availability: measured
  marks: [session_partial, ownership_interrupted, tree_fetched_whole]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
