# Writes queue while only a few bytes are repaired. Half of that rate must not become the limit of
# streams, or n1 cannot leave. The hints for n1 then stay too, because they wait for the joint
# phase.
# proof: case trickle_of_repairs_stops_a_refill
name: trickle_of_repairs_stops_a_leave
duration: 4208441260ns
seed_offset: 503851
cluster:
  nodes: 4
  founders: 2
  partitions: 64
  keyspace: {n: 3, r: 2, w: 2}
  gossip_interval: 200ms
  request_timeout: 500ms
  anti_entropy_interval: 2s
  store:
    memtable: 1024
    cache: 0
    block: 128
    table: 32KiB
    log_segment: 256KiB
    compression: none
  node_settings:
    - {nodes: "n2 n3", clock: {offset: -3s}}
disk: {read_latency: {low: 175ms}}
clients:
  - {name: writer, count: 7, in_flight: 409, keys: 300}
operations:
  - {at: 183ms, client: writer1, node: n1, delete: k150}
  - {at: 183ms, client: writer2, node: n1, put: k233, size: 200}
  - {at: 183ms, client: writer6, node: n1, delete: k86}
  - {at: 3617995031ns, client: writer1, node: n3, set: k41, size: 800}
  - {at: 3681226806ns, client: writer6, node: n1, delete: k180}
  - {at: 3688490953ns, client: writer4, node: n1, put: k101, size: 1128}
  - {at: 3873112277ns, client: writer2, node: n4, get: k192}
  - {at: 3936112277ns, client: writer5, node: n3, set: k51, size: 800}
  - {at: 3951241476ns, client: writer6, node: n2, set: k88, size: 800}
  - {at: 3959222885ns, client: writer7, node: n1, set: k74, size: 1888}
  - {at: 3959502885ns, client: writer1, node: n3, set: k106, size: 800}
  - {at: 3992961476ns, client: writer1, node: n3, set: k246, size: 800}
  - {at: 4032816758ns, client: writer3, node: n2, set: k288, size: 2040}
  - {at: 4054948767ns, client: writer1, node: n3, set: k261, size: 2312}
  - {at: 4140423588ns, client: writer1, node: n4, set: k222, size: 2016}
  - {at: 4156392985ns, client: writer3, node: n2, put: k278, size: 800}
  - {at: 4206831260ns, client: writer1, node: n2, put: k263, size: 800}
faults:
  - {at: 803642398ns, kind: join, nodes: n3}
  - {at: 1962732986ns, kind: leave, nodes: n1}
  - {at: 2727886840ns, kind: join, nodes: n4}
expect: {activity: off, marks: [write_below_promise, forward_timed_out, command_awaits_admission]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
