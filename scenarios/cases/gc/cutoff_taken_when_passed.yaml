# The watermark passes a cutoff seconds after it was noted. The node has the updates only up to the
# time of day that it noted then.
#
# The bug: The cutoff of expiry takes the time of day at which it passes, so a replica removes a key
# whose deadline was extended without it.
# proof: engine/node/replica/gc/expiry.c
# - pass(expiry, &expiry->pending);
# + pass(expiry, &expiry->pending); expiry->passed.wall = slowest;
# scenario: itself by expiry
name: cutoff_taken_when_passed
duration: 34ms
converge_within: 366s
seed_offset: 147094
cluster: {nodes: 1, anti_entropy_interval: 2300ms, keyspace: {dw: 0}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: b, count: 1, key_prefix: "ep:"}
operations:
  - {at: 33ms, client: b1, set: "ep:0", ttl: 404ms}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
expect: {marks: [expiry_cutoff_passed, expired_removed, watermark_advanced]}
