# Both keyspaces write to the same disks, which take about 200 of the large values a second.
name: quiet_keyspace
proves: a keyspace with few writes is served while another one is refused
duration: 9s
cluster: {nodes: 3, partitions: 64, keyspaces: [{prefix: "audit:"}]}
disk: {bandwidth: 200KiB}
clients:
  - {name: flood, count: 6, rate: 600, start: 2s, keys: 100000, value_size: 1000, values: random,
     mix: {set: 1}}
  - {name: audit, count: 3, rate: 20, start: 2s, key_prefix: "audit:", keys: 100, mix: {set: 1}}
expect:
  availability: measured
  marks: [overload_refused]
  objectives: [{clients: audit, within: 1500ms, at_least: 100%}]
