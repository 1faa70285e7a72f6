# Writers of one strict key overlap all the time, and some of their copies travel slowly, while
# readers follow each other quickly. A write that took effect twice would be read, replaced by a
# rival, and read again.
name: strict_writers_overlap
proves: readers of a strict key never see a, b, a
duration: 2500ms
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  node_settings: [{nodes: n1, clock: {offset: 30h}}, {nodes: n2, clock: {offset: -30h}}]
  partitions: 1
network: {link: {latency: {low: 100us, high: 1ms}}}
clients:
  - {name: writer, count: 4, node: any, keys: 1, think_time: {low: 1ms, high: 20ms}, start: 500ms, mix: {set: 1}}
  - {name: reader, count: 4, node: any, keys: 1, think_time: {low: 100us, high: 2ms}, start: 500ms, mix: {get: 1}}
faults:
  - {repeat: 100, of: {at: 500ms..2400ms, for: 5ms..20ms, kind: link, from: random, to: random, link: {latency: {low: 10ms, high: 30ms}}}}
expect:
  figures:
    - {figure: keys_linearizable, at_least: 1}
