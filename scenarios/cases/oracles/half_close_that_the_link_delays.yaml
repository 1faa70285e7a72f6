# The link delivers a client's close more than 20 ms after its SET, so the node takes the client for
# gone, and may not give the write a later timestamp. `availability` does not demand that write.
# proof: harness/judge/oracles/oracle_availability.c
# - !half_closes || !request->writes
# + true
name: half_close_that_the_link_delays
seed_offset: 974353
duration: 3s
cluster:
  checks_strict: false
  nodes: 4
  keyspace: {n: 3, r: 1, w: 3, dw: 2, pr: 0, pw: 0, sloppy: false, strict: true}
  partitions: 4
  vnodes: 4
  request_timeout: 1s
  gossip_interval: 581000us
  suspect_after: 1200ms
  dead_after: 2350ms
  reconnect_after: 70ms
  hedge_after: 13ms
  handoff_interval: 550ms
  anti_entropy_interval: 3950ms
  read_repair: true
  restart_after_halt: 325ms
  store:
    sync: always
    sync_interval: 1100ms
    log_segment: 16KiB
    table: 4KiB
    memtable: 4KiB
    block: 256
    cache: 0
  clock: {offset: -5s}
  node_settings:
    - {nodes: n4, weight: 2}
  limits: {slowlog: 32}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
clients:
  - name: a
    count: 4
    key_prefix: "td:"
    keys: 4
    context: fresh
    mix: {set: 4, get: 6}
    failover: false
    think_time: {low: 5ms, high: 100ms}
  - name: b
    count: 4
    key_prefix: "td:"
    keys: 4
    context: fresh
    half_close: true
    retries: 2
    mix: {set: 4, get: 6}
    failover: true
    think_time: {low: 5ms, high: 100ms}
network: {connection_timeout: 2750000us, link: {latency: {low: 1ms, high: 29500us}}, host_bandwidth: 0}
disk: {sync_latency: {low: 5ms}}
expect: {activity: off}
reaches:
  - {figure: writes_refused, at_least: 1}
