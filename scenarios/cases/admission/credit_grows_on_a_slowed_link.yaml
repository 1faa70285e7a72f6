# n1's links become slow, and some requests cross them twice. Its credit must grow all the same.
# proof: engine/node/coordinator/admission/credit.c
# - lane->limit += cost * parts / PARTS;
# + (void)cost;
# unit test: credit_test
name: credit_grows_on_a_slowed_link
seed_offset: 8
duration: 8s
cluster: {nodes: 3, partitions: 8, request_timeout: 2s, keyspace: {n: 3, linearizable: false, dw: 0}}
clients:
  - {count: 3, nodes: n1, rate: 100, keys: 1000, timeout: 20s, mix: {set: 1, get: 1, incr: 1}}
faults: [{at: 2s, for: 5s, kind: link, from: n1, to: n2 n3, link: {latency: 150ms}}]
expect: {figures: [{figure: writes_refused, at_most: 0}]}
