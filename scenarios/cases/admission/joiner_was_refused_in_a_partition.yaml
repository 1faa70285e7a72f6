# A network partition keeps n3 from learning that n4 joins, so n3 refuses n4. When the network is
# whole again, a read with r: 3 must wait for their link.
# proof: engine/node/coordinator/admission/arrivals.c
# - return coming != 0 &&
# + return false &&
name: joiner_was_refused_in_a_partition
duration: 2681030081ns
converge_within: 318s
seed_offset: 297181
cluster:
  nodes: 4
  keyspace: {n: 3, r: 3, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 1
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 86ms
  suspect_after: 200ms
  dead_after: 200ms
  reconnect_after: 160ms
  hedge_after: 1300us
  handoff_interval: 2300ms
  anti_entropy_interval: 260ms
  read_repair: false
  ask_all: true
  restart_after_halt: 650ms
  store: {sync: always, sync_interval: 100ms, log_segment: 16KiB, table: 8KiB}
  founders: 3
network: {connection_timeout: 1200ms, link: {latency: {low: 10ms}}}
clients:
  - {name: a, count: 5, key_prefix: "el:", keys: 20, context: fresh}
  - {name: b, count: 4, key_prefix: "el:", keys: 20, context: none}
  - {name: flow, count: 3, key_prefix: "el:f", keys: 200}
operations:
  - {at: 95757940ns, client: b2, node: n2, put: "el:15", size: 100}
  - {at: 106605417ns, client: a2, node: n2, remove: "el:6"}
  - {at: 115934592ns, client: flow3, node: n3, put: "el:f85", size: 100}
  - {at: 117967908ns, client: flow1, node: n2, put: "el:f87", size: 100}
  - {at: 126067337ns, client: flow2, node: n3, put: "el:f193", size: 100}
  - {at: 136323513ns, client: flow2, node: n1, put: "el:f122"}
  - {at: 154959151ns, client: flow3, node: n3, put: "el:f19", size: 16}
  - {at: 175679667ns, client: flow1, node: n3, delete: "el:f176"}
  - {at: 196679667ns, client: flow3, node: n3, delete: "el:f123"}
faults:
  - {at: 501ms, kind: audit, operation: scan}
  - {at: 501530us, kind: join, nodes: n4}
  - {at: 571560us, kind: partition, for: 1309470081ns, groups: ["n2 n1", "n3 n4"]}
  - {at: 571880us, kind: pause, nodes: "n1 n2", for: 95ms}
  - {at: 677880us, kind: crash, nodes: n1, for: 1100us, how: kill}
  - {at: 868980us, kind: audit}
  - {at: 1881019081ns, kind: audit, operation: put}
expect: {availability: checked,
         sample_every: 130ms, activity: off, marks: [command_awaits_member, fallback_asked, map_skipped]}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
