# A node removes what has expired by its own clock, whatever the others' clocks say.
# proof: engine/node/replica/gc/expiry.c
# - slowest = member;
# + break;
# scenario: expiry/sessions by expiry
name: expiry_by_own_clock
duration: 1950ms
cluster: {nodes: 3, request_timeout: 300ms, anti_entropy_interval: 300ms}
clients:
  - {name: web, count: 1, key_prefix: "session:"}
operations:
  - {at: 100ms, client: web1, setnx: "session:28", ttl: 1764ms}
faults:
  - {at: 1940ms, kind: clock_step, nodes: n3, by: -3000ms}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
