# A full cache holds each write up, and every sync then takes the same time, whatever it covers.
# That passed for slow syncs, so the queue could grow until writes ended in doubt.
# proof: engine/store/log/sync_timing.c
# - write.nanoseconds + took;
# + took;
# unit test: log_writer_test
name: full_write_cache_is_no_slow_sync
seed_offset: 3375
duration: 8s
cluster:
  nodes: 3
  flow_control: true
  work_cost: {entry: 100us}
  store: {sync: always}
  request_timeout: 400ms
  gossip_interval: 100ms
  suspect_after: 400ms
disk: {bandwidth: 40KiB}
clients: [{name: flood, count: 120, rate: 810, start: 2s, stop: 8s, keys: 5000, mix: {set: 1}}]
expect:
  availability: measured
  marks: [overload_refused]
  figures: [{figure: writes_in_doubt, at_most: 0}]
