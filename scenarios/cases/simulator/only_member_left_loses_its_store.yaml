# All members but n2 leave, and n2 loses its store. Its keys have one replica, as with n: 1, so
# nothing can repair them, and requests may fail until an operator gives them up.
# proof: harness/run/run_converge.c
# - node_set_count(replicas) > 1
# + run->cluster->node_count > 1
name: only_member_left_loses_its_store
duration: 3579792989ns
converge_within: 198s
seed_offset: 456650
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, dw: 0, pr: 2, pw: 0, sloppy: false, strict: true}
  partitions: 2
  vnodes: 16
  request_timeout: 230ms
  gossip_interval: 130ms
  suspect_after: 240ms
  dead_after: 780ms
  hedge_after: 59ms
  handoff_interval: 180ms
  anti_entropy_interval: 300ms
  read_repair: true
  ask_all: true
  restart_after_halt: 840ms
  store: {sync: always, sync_interval: 780ms, log_segment: 16KiB, block: 1KiB}
  node_settings:
    - {nodes: n3, rack: r1}
network: {connection_timeout: 18s, link: {latency: {low: 12ms}}}
faults:
  - {at: 267650us, kind: bit_rot, nodes: n2, files: manifest, bits: 1}
  - {at: 268895001ns, kind: leave, nodes: "n1 n3"}
  - {at: 3247882987ns, kind: stop, nodes: n2, for: 50us}
expect: {activity: off}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
