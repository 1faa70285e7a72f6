# No disk syncs within request_timeout, so no owner can begin an update. Its refusal must reach the
# node that has forwarded the update, or the client is left in doubt.
# proof: engine/node/coordinator/update_route.c
# - return left - left / 128;
# + return left;
name: owner_refuses_in_time
duration: 6s
cluster: {nodes: 3, keyspace: {linearizable: true}}
clients: [{count: 6, rate: 40, start: 3s, stop: 3200ms, keys: 100, mix: {set: 1}}]
faults: [{at: 2900ms, for: 3s, kind: disk, nodes: all, disk: {sync_latency: 2800ms}}]
expect:
  availability: measured
  activity: off
  figures: [{figure: writes_in_doubt, at_most: 0}, {figure: writes_refused, at_least: 1}]
