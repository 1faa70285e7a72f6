# Bytes that left over a slow link hold up the connection after the link is fast again.
# proof: harness/faults/injector_uptime.c
# - action->kind == ACT_CUT || action->kind == ACT_LINK_BACK
# + action->kind == ACT_CUT
name: calm_waits_for_slow_messages
duration: 2s
cluster:
  keyspace: {n: 3, r: 3, w: 3, sloppy: false, dw: 0}
  request_timeout: 200ms
  gossip_interval: 20ms
  suspect_after: 80ms
clients: [{name: c, count: 1}]
operations:
  - {at: 1800ms, client: c1, node: n1, read: k0}
faults:
  - {at: 1s, for: 300ms, kind: link, from: n3, to: "n1 n2", link: {latency: {low: 2s}}}
expect: {activity: off}
reaches:
  - {figure: reads_failed, at_least: 1}
