# Each link carries 15 of these values a second, and half of the writes are forwarded. A forwarded
# write may wait before it is sent, and must hold its credit meanwhile.
name: narrow_links_of_six_nodes
proves: a flood over narrow links is served in part, also where writes are forwarded
duration: 16s
cluster: {nodes: 6, partitions: 64}
clients:
  - &load {name: before, count: 6, start: 2s, stop: 4s, rate: 36, keys: 1000000, value_size: 1000,
           values: random, mix: {set: 1}}
  - {<<: *load, name: flood, start: 4s, stop: 12s, rate: 420}
  - {<<: *load, name: after, start: 14s, stop: 16s}
faults: [{at: 1s, kind: link, from: all, to: all, link: {bandwidth: 16KiB}}]
expect:
  availability: measured
  objectives: [{clients: after, at_least: 100%}]
  figures: [{figure: writes, clients: flood, at_least: 900}]
