# With hinted handoff off, a write left out a replica that had been late, which then lacked it
# although all was well.
name: spared_without_hints
duration: 5074696912ns
converge_within: 1s
seed_offset: 329900
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 1
  vnodes: 4
  request_timeout: 310ms
  gossip_interval: 71ms
  suspect_after: 360ms
  dead_after: 320ms
  reconnect_after: 25ms
  handoff_interval: 0
  anti_entropy_interval: 2600ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 1300ms
  store:
    sync: always
    sync_interval: 44ms
    log_segment: 16KiB
    memtable: 2KiB
    table: 32KiB
    cache: 16KiB
    compression: none
  clock: {offset: 1s, drift_per_million: 500}
network: {connection_timeout: 2800ms, link: {latency: {low: 300us}}}
disk:
  after_sync_error: shows
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: a, count: 5, key_prefix: "hc:", keys: 20, context: fresh}
  - {name: b, count: 5, key_prefix: "hc:", keys: 20, context: last}
  - {name: flow, count: 3, key_prefix: "hc:f", keys: 100}
operations:
  - {at: 750us, client: a4, node: n3, set: "hc:9", size: 400}
  - {at: 750us, client: b2, node: n3, set: "hc:1", size: 400}
  - {at: 750us, client: b5, node: n1, put: "hc:10", size: 400}
  - {at: 4564106ns, client: flow2, node: n3, put: "hc:f1"}
  - {at: 8010516ns, client: flow1, node: n1, put: "hc:f1", size: 400}
  - {at: 2045263431ns, client: flow2, node: n3, put: "hc:f11", size: 64}
  - {at: 2163445129ns, client: flow1, node: n1, put: "hc:f27", size: 64}
  - {at: 2516787588ns, client: flow2, node: n3, put: "hc:f29", size: 64}
  - {at: 2636370319ns, client: flow1, node: n1, put: "hc:f30", size: 64}
  - {at: 2991387514ns, client: flow2, node: n3, put: "hc:f32", size: 64}
  - {at: 3110513161ns, client: flow1, node: n1, put: "hc:f33", size: 64}
  - {at: 3464608385ns, client: flow2, node: n3, put: "hc:f35", size: 64}
  - {at: 3584072344ns, client: flow1, node: n1, read: "hc:f30"}
  - {at: 3874072344ns, client: flow2, node: n3, put: "hc:f36", size: 64}
  - {at: 3989856048ns, client: flow1, node: n1, delete: "hc:f34"}
  - {at: 4439311418ns, client: flow2, node: n3, put: "hc:f46", size: 64}
  - {at: 4445899749ns, client: flow1, node: n1, delete: "hc:f47"}
  - {at: 4764755449ns, client: flow1, node: n1, put: "hc:f49", size: 64}
  - {at: 4943913668ns, client: flow1, node: n1, put: "hc:f55", size: 64}
faults:
  - {at: 16564us, kind: audit, operation: delete}
  - {at: 1368494us, kind: crash, nodes: n2, for: 3070392912ns, how: power}
  - {at: 4438996912ns, kind: audit, operation: keys}
  - {at: 4553996912ns, kind: audit, operation: put}
  - {at: 4712996912ns, kind: audit}
  - {at: 4805696912ns, kind: stop, nodes: n3, for: 1500us}
  - {at: 4825196912ns, kind: audit, operation: merge}
expect: {convergence: off, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
