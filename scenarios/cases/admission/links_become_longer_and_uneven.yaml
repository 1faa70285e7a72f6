# The round trip grows, and varies too much to be told from a queue at once. Lanes that are late
# with next to no load must learn it all the same.
# proof: engine/node/coordinator/admission/credit.c
# - else if (is_light &&
# + else if (false && is_light &&
name: links_become_longer_and_uneven
duration: 20s
cluster: {nodes: 3}
clients:
  - {count: 8, node: any, keys: 5000, mix: {set: 1, get: 1}, rate: 100, start: 1s}
faults:
  - {at: 5s, kind: link, from: all, to: all, link: {latency: {low: 80ms, high: 250ms}}}
expect:
  availability: measured
  figures: [{figure: requests_unanswered, at_most: 0}]
