# Every node of a balanced cluster loses its layout at once, three by damage and one with its disk.
# They must go by their files, and not take keys without a layout for those of release 0.1.
# proof: engine/node/replica/former_layout.c
# - was_lost || (has_keys && is_damaged)
# + false
name: all_nodes_lose_a_balanced_layout
seed_offset: 593406
duration: 2883841200ns
converge_within: 189600ms
cluster:
  checks_strict: false
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 4
  vnodes: 4
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 61ms
  suspect_after: 340ms
  dead_after: 2500ms
  hedge_after: 7400us
  handoff_interval: 160ms
  anti_entropy_interval: 150ms
  read_repair: false
  restart_after_halt: 780ms
  store: {sync: always, sync_interval: 610ms, log_segment: 16KiB}
  limits: {requests: 8, repair_rate: 64MiB}
  node_settings:
    - {nodes: n2, clock: {offset: -8s}}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network:
  connection_timeout: 4800ms
  link:
    messages:
      - {kinds: read, latency: {kind: pareto, low: 1ms, high: 5s, shape_hundredths: 100}}
  host_bandwidth: 0
disk: {sync_latency: {low: 12ms}, after_sync_error: forgets}
clients:
  - {name: a, count: 6, timeout: 110ms, key_prefix: "fo:", keys: 20, context: none}
  - {name: b, count: 6, timeout: 1600ms, key_prefix: "fo:", keys: 20, context: fresh}
  - {name: flow, count: 4, key_prefix: "fo:f", keys: 200}
operations:
  - {at: 10608280ns, client: flow4, node: n4, put: "fo:f0", size: 100}
  - {at: 21ms, client: b4, node: n4, flush: "fo:10"}
  - {at: 22161335ns, client: flow3, node: n3, put: "fo:f0"}
  - {at: 24300us, client: b3, node: n3, remove: "fo:10"}
  - {at: 27200us, client: b1, node: n2, multi: "fo:10", ttl: 621ms}
  - {at: 32ms, client: a1, node: n3, put: "fo:14", size: 100}
  - {at: 39592461ns, client: b4, node: n4, put: "fo:14", size: 100}
  - {at: 43594842ns, client: flow1, node: n1, delete: "fo:f0"}
  - {at: 51672839ns, client: flow2, node: n2, delete: "fo:f0"}
  - {at: 71ms, client: a2, node: n2, incr: "fo:14", by: 84}
  - {at: 73184538ns, client: a1, node: n3, read: "fo:14"}
  - {at: 73219720ns, client: b3, node: n3, setxx: "fo:9", size: 100, ttl: 17ms, ttl_form: pxat}
  - {at: 171ms, client: a3, node: n1, get: "fo:0"}
  - {at: 218556024ns, client: flow3, node: n3, delete: "fo:f0"}
  - {at: 229642542ns, client: flow1, node: n1, put: "fo:f1", size: 16}
  - {at: 249298099ns, client: flow4, node: n4, delete: "fo:f1"}
  - {at: 271ms, client: a3, node: n1, getset: "fo:0", size: 100, ttl: 7000000m, ttl_form: setex}
  - {at: 271630us, client: b1, node: n2, remove: "fo:0"}
  - {at: 271630us, client: a1, node: n3, expire: "fo:10", ttl: 271ms, expire_if: gt}
  - {at: 286506295ns, client: b6, node: n3, remove: "fo:18"}
  - {at: 308502729ns, client: flow4, node: n4, put: "fo:f2", size: 16}
  - {at: 313722785ns, client: flow3, node: n3, put: "fo:f2", size: 16}
  - {at: 326855955ns, client: flow2, node: n2, put: "fo:f3", size: 16}
  - {at: 333559537ns, client: flow1, node: n1, put: "fo:f3", size: 16}
  - {at: 375154647ns, client: flow2, node: n2, delete: "fo:f3"}
  - {at: 381385980ns, client: flow3, node: n3, put: "fo:f1", size: 16}
  - {at: 825461893ns, client: flow3, node: n3, put: "fo:f5", size: 16}
  - {at: 830388320ns, client: flow2, node: n2, delete: "fo:f1"}
  - {at: 866808756ns, client: flow2, node: n2, put: "fo:f1", size: 16}
  - {at: 867270396ns, client: flow1, node: n1, put: "fo:f5", size: 16}
  - {at: 876747354ns, client: flow3, node: n3, delete: "fo:f2"}
  - {at: 885477423ns, client: flow2, node: n2, delete: "fo:f0"}
  - {at: 919414200ns, client: a5, node: n1, batch: "fo:18", by: 207}
  - {at: 919414200ns, client: a2, node: n1, setnx: "fo:10", size: 100, ttl: 2001ms}
  - {at: 919414200ns, client: a3, node: n1, setnx: "fo:0", size: 100}
  - {at: 1024749615ns, client: flow3, node: n3, put: "fo:f3", size: 16}
  - {at: 1042681384ns, client: flow1, node: n1, put: "fo:f5", size: 16}
  - {at: 1136801864ns, client: flow2, node: n2, put: "fo:f6", size: 16}
  - {at: 1155501654ns, client: flow4, node: n4, delete: "fo:f0"}
  - {at: 1400044891ns, client: flow1, node: n1, put: "fo:f7", size: 16}
  - {at: 1644761082ns, client: flow3, node: n3, put: "fo:f8", size: 16}
  - {at: 1844385031ns, client: flow2, node: n2, put: "fo:f9", size: 16}
  - {at: 2130202296ns, client: flow2, node: n2, put: "fo:f10", size: 16}
  - {at: 2222421775ns, client: flow2, node: n2, delete: "fo:f0"}
  - {at: 2320411200ns, client: a4, node: n3, get: "fo:10"}
  - {at: 2320411200ns, client: b3, node: n2, get: "fo:0"}
  - {at: 2320476200ns, client: a2, node: n4, read: "fo:10"}
  - {at: 2320691200ns, client: b2, node: n1, read: "fo:18"}
  - {at: 2320691200ns, client: b5, node: n4, pttl: "fo:10"}
  - {at: 2320691200ns, client: b4, node: n3, pttl: "fo:0"}
  - {at: 2324660305ns, client: a4, node: n1, read: "fo:18"}
  - {at: 2346275597ns, client: flow3, node: n3, put: "fo:f9", size: 16}
  - {at: 2369456352ns, client: flow4, node: n4, put: "fo:f11", size: 16}
  - {at: 2519191200ns, client: flow4, node: n4, delete: "fo:f4"}
  - {at: 2661591200ns, client: flow4, node: n4, put: "fo:f18"}
  - {at: 2661641200ns, client: flow2, node: n2, delete: "fo:f164"}
  - {at: 2661691200ns, client: flow1, node: n1, put: "fo:f11"}
  - {at: 2661791200ns, client: flow3, node: n3, put: "fo:f19"}
  - {at: 2662420979ns, client: flow4, node: n4, delete: "fo:f18"}
faults:
  - at: 301ms
    kind: link
    from: n1
    to: "n1 n2 n3 n4"
    for: 553784200ns
    one_way: true
    link: {latency: {low: 1ms, high: 130ms}}
  - at: 819414200ns
    kind: disk
    nodes: "n1 n2 n3 n4"
    for: 1500462us
    disk: {misdirected_write: 1/20}
  - at: 861784200ns
    kind: crash
    nodes: n2
    for: 195500us
    how: power
    when: {mark: forward_hedged, delay: 64us}
  - {at: 862414200ns, kind: partition, for: 35us, groups: [n3, "n1 n2 n4"]}
  - {at: 2323191200ns, kind: audit, operation: setnx}
  - {at: 2545191200ns, kind: audit}
  - {at: 2661491200ns, kind: disk_wipe, nodes: n1, for: 50us}
  - {at: 2661491200ns, kind: crash, nodes: "n2 n3 n4", for: 50us, how: power}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
