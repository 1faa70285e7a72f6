# Deadlines are compared as signed 32-bit seconds.
# proof: engine/data/object/generation.c
# - return deadline != DEADLINE_NONE && now.milliseconds > deadline;
# + return deadline != DEADLINE_NONE && (int32_t)(now.milliseconds / 1000) > (int32_t)(deadline /
# + 1000);
# scenario: family/deadlines_past_2038
name: expiry_overflows_in_2038
duration: 20ms
cluster: {nodes: 1, clock: {offset: 380258045s}}
clients:
  - {name: user, count: 1}
operations:
  - {at: 10ms, client: user1, set: k0, ttl: 3s}
  - {at: 10ms, client: user1, get: k0}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
