# Slices of tombstone GC had the same work on any processor. On a slow one each message of a request
# waited behind such a slice, and a load below the capacity was refused.
# proof: engine/node/core/scheduler.c
# - if (scheduler->step_background > 0) time_slices(scheduler, now);
# + if (false) time_slices(scheduler, now);
name: tombstone_gc_on_a_slow_processor
duration: 35s
converge_within: 900s
cluster: {nodes: 3, anti_entropy_interval: 10s, step_cost: 20us, work_cost: {entry: 1ms}}
clients: [{count: 6, start: 2s, rate: 175, keys: 100000, value_size: 100, mix: {set: 1, del: 1}}]
expect:
  availability: measured
  figures: [{figure: writes_refused, at_most: 0}]
