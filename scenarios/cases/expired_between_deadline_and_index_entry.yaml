# A cutoff falls between a key's deadline and its rounded entry in the index, and the next one waits
# for a clock that is 30 hours ahead. Anti-entropy must not pass over that key.
name: expired_between_deadline_and_index_entry
duration: 19950ms
converge_within: 30s
cluster: {nodes: 2, request_timeout: 200ms, anti_entropy_interval: 300ms, gossip_interval: 100ms}
clients:
  - {name: c, count: 1}
operations:
  - {at: 100ms, client: c1, set: k1, ttl: 16973ms}
  - {at: 16s, client: c1, set: k2, ttl: 808ms}
faults:
  - {at: 17220ms, kind: clock_step, nodes: n2, by: 108000000ms}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 2}
