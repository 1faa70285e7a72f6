# A node finds its clock alone in the step in which a link closes, and must not send on that link.
# proof: engine/node/peers/lone_clock.c
# - own->must_ask = own->is_alone;
# + own->must_ask = own->is_alone; lone_clock_ask(node);
name: lone_clock_found_as_a_link_closes
duration: 830ms
converge_within: 252s
seed_offset: 228595
cluster:
  forms_first: false
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, pr: 0, pw: 0, sloppy: false, strict: true, atomicity: best_effort}
  partitions: 16
  vnodes: 16
  request_timeout: 1s
  gossip_interval: 290ms
  suspect_after: 1250ms
  dead_after: 2200ms
  reconnect_after: 245ms
  hedge_after: 390ms
  handoff_interval: 1200ms
  anti_entropy_interval: 1s
  read_repair: false
  restart_after_halt: 1s
  store:
    sync: interval
    sync_interval: 1300ms
    log_segment: 64KiB
    memtable: 4KiB
    table: 4KiB
    block: 256
    cache: 16KiB
  node_settings:
    - {nodes: n1, clock: {offset: 1700ms}}
  limits: {hints: 256, requests: 32}
network: {connection_timeout: 2050ms, link: {latency: {low: 300us}}}
faults:
  - {at: 800ms, kind: clock_step, nodes: "n3 n1", by: 11500000ms}
  - {at: 800ms, kind: crash, nodes: n1, for: 100ms, how: kill}
expect: {activity: off, marks: [clock_stands_alone]}
disk: {unsynced: lost, read_latency: {low: 100us}}
