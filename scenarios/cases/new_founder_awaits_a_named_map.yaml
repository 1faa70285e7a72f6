# A founder that has met nobody takes writes for keys that it has alone. Once a member names a newer
# map it refuses them, until it has that map.
name: new_founder_awaits_a_named_map
duration: 8479870us
converge_within: 468s
seed_offset: 373722
cluster:
  nodes: 3
  keyspaces:
    - {name: second, prefix: "hg:1", n: 1}
  partitions: 1
  vnodes: 4
  suspect_after: 280ms
  dead_after: 310ms
network: {link: {latency: {low: 10us, high: 2600us}}}
disk: {read_latency: {low: 260ms}, write_latency: {low: 200us}, sync_latency: {low: 4ms}}
clients:
  - {name: a, count: 6}
  - {name: b, count: 6}
  - {name: flow, count: 4, key_prefix: "hg:1f"}
operations:
  - {at: 8479700us, client: flow1, set: "hg:1f0"}
faults:
  - {at: 3ms, kind: partition, for: 8467ms, groups: [n1, "n2 n3"]}
  - {at: 100ms, kind: keyspaces, cluster: {}}
expect: {activity: off}
