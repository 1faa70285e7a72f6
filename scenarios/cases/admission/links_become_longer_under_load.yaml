# A round trip just above the threshold passed for a queue, so idle nodes refused most of a steady
# load for as long as the links stayed slow.
# proof: engine/node/coordinator/admission/credit.c
# - set_base(lane, max_u64(lane->base, took / 4 * 3));
# + (void)took;
name: links_become_longer_under_load
duration: 11s
cluster: {nodes: 3, partitions: 16}
clients:
  - &load {name: early, count: 6, rate: 400, start: 1s, stop: 8s, keys: 100000, mix: {set: 1}}
  - {<<: *load, name: late, start: 8s, stop: 11s}
faults: [{at: 2s, kind: link, from: all, to: all, link: {latency: 140ms}}]
expect:
  availability: measured
  objectives: [{clients: late, within: 1s, at_least: 100%}]
