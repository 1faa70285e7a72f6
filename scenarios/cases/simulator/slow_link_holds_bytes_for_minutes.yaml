# Megabytes enter a link of 16 KiB a second, and keep their times of arrival when the fault ends.
# The time for convergence begins when they have arrived.
# proof: harness/run/run_converge.c
# - return world_last_arrival(run->world);
# + return run->workload_end;
name: slow_link_holds_bytes_for_minutes
duration: 7821831045ns
converge_within: 246s
seed_offset: 314604
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false, siblings: error}
  partitions: 8
  vnodes: 16
  placement: balanced
  request_timeout: 2800ms
  gossip_interval: 100ms
  suspect_after: 1500ms
  dead_after: 300ms
  reconnect_after: 35ms
  handoff_interval: 260ms
  anti_entropy_interval: 1100ms
  read_repair: true
  restart_after_halt: 270ms
  store: {sync: always, sync_interval: 240ms, log_segment: 64KiB, memtable: 16KiB}
  node_settings:
    - {nodes: n2, clock: {offset: 8s}}
network: {connection_timeout: 18s}
disk:
  sync_latency: {low: 500us, high: 30ms}
  write_latency: {low: 10us, high: 4300us}
  read_latency: {low: 24us}
clients:
  - {name: a, count: 1, key_prefix: "ws:", keys: 20, context: fresh}
  - {name: b, count: 4, timeout: 1600ms, key_prefix: "ws:", keys: 20, context: last}
operations:
  - {at: 32800us, client: b3, node: n2, read: "ws:11"}
  - {at: 471800us, client: a1, node: n2, put: "ws:17", size: 960000}
  - {at: 1334352us, client: b4, node: n2, put: "ws:17", size: 100}
  - {at: 1334692us, client: b2, node: n2, put: "ws:17", size: 100}
  - {at: 2771700us, client: b1, node: n2, put: "ws:17", size: 100}
  - {at: 2830432us, client: b2, node: n2, put: "ws:17", size: 100}
  - {at: 5421831045ns, client: b2, node: n2, put: "ws:17", size: 100}
  - {at: 7021831045ns, client: b1, node: n2, delete: "ws:17"}
faults:
  - {at: 463900us, kind: link, from: n2, to: "n1 n2 n3", for: 3561739us, link: {bandwidth: 16KiB}}
  - at: 1271800us
    kind: bit_rot
    nodes: marked
    files: log
    bits: 1
    when: {mark: recount_corrects}
  - {at: 1971700us, kind: bad_sector, nodes: n3, files: table}
  - {at: 3175339us, kind: link, from: n1, to: n3, for: 50300us, link: {latency: {low: 33ms}}}
  - {at: 6221831045ns, kind: lose, nodes: n1}
expect: {activity: off}
reaches:
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
