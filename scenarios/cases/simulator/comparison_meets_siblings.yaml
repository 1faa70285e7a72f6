# With siblings: error, DELIFEQ answers -SIBLINGS, and deletes nothing.
# proof: harness/clients/simulated_client_updates.c
# - action_is(action, ACTION_COMPARES) && is_about_value(reply)
# + false
name: comparison_meets_siblings
seed_offset: 235075
duration: 440ms
converge_within: 372s
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {linearizable: true, n: 3}
  keyspaces:
    - name: second
      prefix: "ea:1"
      linearizable: false
      n: 3
      r: 2
      w: 3
      dw: 0
      pr: 0
      pw: 0
      sloppy: true
      strict: true
      atomicity: best_effort
      siblings: error
  partitions: 4
  vnodes: 1
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 70ms
  suspect_after: 1800ms
  dead_after: 1700ms
  hedge_after: 11ms
  handoff_interval: 3200ms
  anti_entropy_interval: 190ms
  read_repair: false
  restart_after_halt: 140ms
  store:
    sync: always
    sync_interval: 472ms
    log_segment: 64KiB
    table: 1KiB
    cache: 1KiB
    memtable: 2KiB
    block: 256
  node_settings:
    - {nodes: n1, clock: {offset: -2s}}
network: {connection_timeout: 4200ms, link: {latency: {low: 17ms}}}
disk: {read_latency: {low: 5400us}, sync_latency: {low: 24800us}, write_latency: {low: 50us}}
clients:
  - {name: b, count: 2, key_prefix: "ea:", keys: 200}
operations:
  - {at: 200ms, client: b2, put: "ea:144", size: 100, ttl: 19ms}
  - {at: 250ms, client: b1, put: "ea:144"}
  - {at: 400ms, client: b2, delifeq: "ea:144"}
expect: {activity: off, marks: [proposal_chosen]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
