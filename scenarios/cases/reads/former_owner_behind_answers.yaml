# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 730019912. It failed by
# regular_reads: a read of k0 that began at 3.427682 s gave nothing and missed write #1, which had
# been acknowledged at 3.427681 s
#
# The bug: The answer of a former owner that is a map behind counts in the place of a next owner's.
# proof: engine/node/coordinator/read_round.c
# - (answer.status == PEER_OK || answer.status == PEER_UNWRITTEN) && is_no_reader(round, slot)
# + answer.status == PEER_FAILED && is_no_reader(round, slot)
# scenario: itself by regular_reads
name: former_owner_behind_answers
duration: 3429817102ns
converge_within: 180s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 3, w: 1, pr: 1, sloppy: false, strict: false, dw: 0}
  keyspaces: []
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: random, step_cost: {low: 5us, high: 973us}}
  partitions: 16
  vnodes: 48
  request_timeout: 1999ms
  gossip_interval: 215ms
  suspect_after: 1063ms
  dead_after: 727ms
  reconnect_after: 149ms
  handoff_interval: 726ms
  anti_entropy_interval: 2336ms
  read_repair: true
  ask_all: true
  store:
    sync: interval
    sync_interval: 262ms
    memtable: 8KiB
    cache: 16KiB
    block: 512
    table: 8KiB
    log_segment: 64KiB
    log_spares: 0
    filter_bits_per_key: 0
  limits: {}
  step_cost: 5us
network:
  connection_timeout: 1213ms
  link:
    latency: {low: 10us, high: 1968us}
    messages:
      - {kinds: write, latency: {low: 10us, high: 10ms, plus: 20ms}}
    stall: {low: 1ms, high: 1344ms}
    segment: 1052B
disk:
  sector: 4KiB
  after_sync_error: shows
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: client, count: 1}
operations:
  - {at: 3410281680ns, client: client1, put: k0, size: 2774}
  - {at: 3400ms, client: client1, put: k0}
faults:
  - {at: 2390ms, kind: leave, nodes: "n1 n3"}
expect: {activity: measured}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
seed_offset: 730019911
