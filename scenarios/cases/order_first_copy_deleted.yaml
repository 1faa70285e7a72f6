# A SET through a late clock replaces an older value. A reader deletes its first copy before it has
# its later timestamp. The older value must not come back: the last GET may show only the SET's.
name: order_first_copy_deleted
duration: 2s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 1, w: 2, sloppy: false}
  node_settings: [{nodes: n1, clock: {offset: -12s}}]
  store: {log_segment: 16KiB, sync: always}
network: {link: {latency: {low: 300us}}}
disk: {write_latency: {low: 50us}, sync_latency: {low: 1ms}, read_latency: {low: 100us}}
clients: [{name: late}, {name: reader}, {name: early}]
operations:
  - {at: 1180ms, client: early1, node: n3, set: k0}
  - {at: 1200ms, client: late1, node: n1, set: k0}
  - {at: 1201ms, client: reader1, node: n1, delete: k0}
  - {at: 1800ms, client: late1, node: n2, get: k0}
faults:
  - {at: 1100ms, for: 150ms, kind: link, from: n2 n3, to: n1, link: {latency: {low: 60ms}}}
expect: {activity: off, marks: [write_repeated]}
