# A member that was removed goes without a word: who has yet to hear of the map still sends it
# writes.
#
# Written directly, not by shrink. n4 is near to all, and the others are far from each other: so the
# leaver hears of its removal 40 ms before two of them. When that is depends on how long the move
# takes, so the writes are steady and not written out.
name: moves_leaver_tells_nobody
duration: 6s
cluster:
  nodes: 4
  partitions: 8
  keyspace: {n: 3, r: 1, w: 3, sloppy: false}
  request_timeout: 1s
  gossip_interval: 100ms
  suspect_after: 300ms
  node_settings:
    - {nodes: n1, datacentre: a}
    - {nodes: n2, datacentre: b}
    - {nodes: n3, datacentre: c}
    - {nodes: n4, datacentre: d}
network:
  link: {latency: {low: 300us}}
  datacentres:
    - {from: a, to: b, link: {latency: {low: 40ms}}}
    - {from: a, to: c, link: {latency: {low: 40ms}}}
    - {from: b, to: c, link: {latency: {low: 40ms}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: writer, count: 30, nodes: "n1..n3", start: 2s, rate: 200, gaps: even, mix: {set: 1}}
faults:
  - {at: 2s, kind: leave, nodes: n4}
reaches:
  - {figure: writes, at_least: 500}
