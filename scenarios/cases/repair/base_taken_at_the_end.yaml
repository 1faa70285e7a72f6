# A session lasts longer than a promise takes, and writes reach the other replica late. It proves
# only what had been promised when it began.
#
# The bug: A session counts for the promises at its end, not at its beginning, so writes made during
# a long one are taken for deleted values and dropped everywhere.
# proof: engine/node/repair/anti_entropy_scope.c
# - SESSION_OUTLASTED_PROMISE);
# + SESSION_OUTLASTED_PROMISE); trust->peers[member].synced_promise = horizon_least_promise(node);
# scenario: itself by watermark
name: base_taken_at_the_end
seed_offset: 2
duration: 20s
converge_within: 120s
cluster:
  nodes: 2
  partitions: 16
  keyspace: {n: 2, r: 1, w: 1, sloppy: false, dw: 0}
  request_timeout: 100ms
  gossip_interval: 50ms
  anti_entropy_interval: 500ms
  read_repair: false
network:
  link:
    latency: {low: 200ms}
    messages:
      - {kinds: write, latency: {low: 8s}}
clients:
  - {count: 4, nodes: n1, failover: false, timeout: 5s, rate: 10, start: 2s, keys: 300, mix: {set: 3, remove: 1}}
expect: {activity: measured, availability: measured, marks: [session_outlasted_promise]}
