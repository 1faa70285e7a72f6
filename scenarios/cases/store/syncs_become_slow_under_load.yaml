# A sync serves any number of writes. When each began to take 300 ms, that passed for a queue, and
# a load that the disks had room for was refused for twenty seconds.
# proof: engine/store/log/sync_timing.c
# - if (is_fixed || timing
# + if ((is_fixed && false) || timing
name: syncs_become_slow_under_load
duration: 8s
cluster: {nodes: 3, partitions: 16}
clients: [{count: 6, rate: 300, start: 1s, keys: 10000, mix: {set: 1}}]
faults: [{at: 2s, for: 6s, kind: disk, nodes: all, disk: {sync_latency: 300ms}}]
expect:
  figures: [{figure: writes_refused, at_most: 0}]
