# Requests wait behind what is sent to bring a node up to date.
#
# Written directly, not by shrink. n3 gets 5 MiB back, and reads through it take less than 1 ms
# meanwhile. They are steady and not written out, so that some come behind a repair whenever the
# repairs begin.
# proof: engine/node/core/scheduler_rate.c
# - : scheduler->config.repair_rate > 0;
# + : false;
name: repairs_before_requests
duration: 1400ms
cluster: {nodes: 3, limits: {repair_rate: 1MiB}, keyspace: {dw: 0}}
network: {link: {latency: {low: 200us}, bandwidth: 20MiB}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - name: writer
    rate: 200
    gaps: even
    start: 100ms
    stop: 900ms
    keys: 200
    distribution: sequential
    value_size: 32KiB
    mix: {set: 1}
  - name: reader
    key_prefix: small
    nodes: n3
    rate: 100
    gaps: even
    start: 1120ms
    mix: {get: 1}
faults:
  - {at: 950ms, for: 100ms, kind: crash, nodes: n3}
  - {at: 1s, for: 100ms, kind: disk_wipe, nodes: n3}
expect: {figures: [{figure: read_microseconds_p99, at_most: 6000}]}
reaches:
  - {figure: reads, at_least: 20}
  - {figure: tree_keys_synced, at_least: 100}
