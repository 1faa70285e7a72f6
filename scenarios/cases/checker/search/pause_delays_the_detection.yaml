# n4 is cut off just before all nodes are paused. n1 can suspect it only once it has run again for
# long enough, so an update that it forwards to n4 before that may end in doubt.
# proof: harness/judge/truth/uptime.c
# - uptime_has_settled(history, since, begun));
# + uptime_has_settled(history, spell.since, begun));
name: pause_delays_the_detection
duration: 2170ms
seed_offset: 456333
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: true, dw: 0}
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 300ms
  handoff_interval: 200ms
clients:
  - {name: session, count: 1, key_prefix: session}
operations:
  - {at: 1900ms, client: session1, getex: session2}
faults:
  - {at: 360ms, kind: partition, for: 470ms, groups: [n3, "n1 n2 n4"]}
  - {at: 800ms, kind: partition, for: 1400ms, groups: [n4, "n1 n2 n3"]}
  - {at: 890ms, kind: pause, nodes: "n1 n2 n3 n4", for: 670ms}
expect: {activity: off, marks: [update_unavailable, forward_timed_out, pause_noticed]}
network: {link: {latency: {low: 300us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
