# DBSIZE counts keys that have expired and are still stored.
# proof: engine/node/replica/key_census.c
# - tree->counts[key->database]--;
# + (void)key->database;
# scenario: quorums/key_counts by regular_reads
name: dbsize_counts_expired_keys
seed_offset: 19
duration: 5846494725ns
converge_within: 60s
cluster:
  nodes: 4
  founders: 4
  node_settings:
    - {nodes: n1..n4, old_program: true, old_version: 13}
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  partitions: 8
  read_repair: false
  request_timeout: 400ms
  gossip_interval: 200ms
  suspect_after: 800ms
  dead_after: 1s
  handoff_interval: 1h
  anti_entropy_interval: 2s
  store:
    memtable: 4096
    block: 256
    table: 32KiB
    log_segment: 16KiB
    compression: none
    cache: 4096
clients:
  - {name: plain, count: 1, in_flight: 4096, keys: 150}
  - {name: brief, count: 1, in_flight: 4096, key_prefix: t, keys: 60}
  - {name: counter, count: 1, in_flight: 4096, keys: 1}
operations:
  - {at: 25855261ns, client: brief1, node: n2, set: t54, size: 1600, ttl: 2367ms}
  - {at: 42200270ns, client: plain1, node: n1, set: k74, size: 1600}
  - {at: 65635522ns, client: plain1, node: n3, set: k106, size: 1600}
  - {at: 91770367ns, client: plain1, node: n3, set: k15, size: 1600}
  - {at: 109483285ns, client: plain1, node: n4, set: k149, size: 1600}
  - {at: 162164471ns, client: brief1, node: n4, set: t2, size: 1600, ttl: 2789ms}
  - {at: 217268964ns, client: plain1, node: n2, remove: k45}
  - {at: 237660440ns, client: brief1, node: n1, set: t23, size: 1600, ttl: 2780ms}
  - {at: 253989618ns, client: plain1, node: n2, set: k132, size: 1600}
  - {at: 559400us, client: brief1, node: n4, set: t25, size: 1600, ttl: 133ms}
  - {at: 303134055ns, client: brief1, node: n4, set: t24, size: 1600, ttl: 1847ms}
  - {at: 336527237ns, client: plain1, node: n4, remove: k93}
  - {at: 372234396ns, client: brief1, node: n3, set: t27, size: 1600, ttl: 198ms}
  - {at: 402690343ns, client: plain1, node: n3, remove: k119}
  - {at: 443744268ns, client: plain1, node: n2, set: k94, size: 1600}
  - {at: 463751035ns, client: counter1, node: n1, keys: k0}
  - {at: 553600us, client: brief1, node: n2, set: t37, size: 1600, ttl: 2271ms}
  - {at: 577317058ns, client: brief1, node: n3, set: t20, size: 1600, ttl: 676ms}
  - {at: 699489049ns, client: counter1, node: n3, keys: k0}
  - {at: 739750973ns, client: counter1, node: n4, keys: k0}
  - {at: 874712154ns, client: counter1, node: n3, keys: k0}
  - {at: 1081997093ns, client: counter1, node: n4, keys: k0}
  - {at: 1227802994ns, client: counter1, node: n3, keys: k0}
  - {at: 1911789535ns, client: counter1, node: n3, keys: k0}
  - {at: 2144791255ns, client: counter1, node: n4, keys: k0}
  - {at: 2199192068ns, client: counter1, node: n3, keys: k0}
  - {at: 2421091815ns, client: counter1, node: n4, keys: k0}
  - {at: 2582948167ns, client: brief1, node: n4, set: t2, size: 1600, ttl: 285ms}
  - {at: 2597816510ns, client: counter1, node: n2, keys: k0}
  - {at: 2719222957ns, client: counter1, node: n3, keys: k0}
  - {at: 2740757602ns, client: counter1, node: n2, keys: k0}
  - {at: 2793202983ns, client: counter1, node: n2, keys: k0}
  - {at: 3645429482ns, client: counter1, node: n1, keys: k0}
  - {at: 3751549590ns, client: counter1, node: n2, keys: k0}
  - {at: 3798357564ns, client: plain1, node: n4, remove: k94}
  - {at: 3945559913ns, client: counter1, node: n2, keys: k0}
  - {at: 4128187927ns, client: brief1, node: n2, set: t20, size: 1600, ttl: 2755ms}
  - {at: 4190079956ns, client: counter1, node: n3, keys: k0}
faults:
  - {at: 1s, kind: upgrade, nodes: "n1 n2 n3 n4", for: 100ms}
  - {at: 2346300us, kind: raise_version}
expect: {activity: off, marks: [partitions_counted, listing_in_move, write_acknowledged_in_move]}
disk: {read_latency: {low: 78us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 20}
  - {figure: reads, at_least: 17}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 4}
