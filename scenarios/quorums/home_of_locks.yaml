# Two regions and a tie-breaker, whose name sorts first. An update takes two round trips from its
# owner to the tie-breaker at most. Through an owner elsewhere it would also cross the distance.
name: home_of_locks
edition: 2
proves: updates run in their keyspace's home, and never in a tie-breaker, whatever the names are
duration: 6s
cluster:
  nodes: 5
  hedge_after: 300ms
  node_settings:
    - {nodes: n1..n2, datacentre: us}
    - {nodes: n3..n4, datacentre: eu}
    - {nodes: n5, datacentre: arbiter}
  keyspace: {n: {us: 2, eu: 2, arbiter: 1}, linearizable: true}
  keyspaces:
    - {name: us, prefix: "us:", n: {us: 2, eu: 2, arbiter: 1}, linearizable: true, home: us}
    - {name: eu, prefix: "eu:", n: {us: 2, eu: 2, arbiter: 1}, linearizable: true, home: eu}
network:
  datacentres:
    - {from: us, to: eu, link: {latency: 50ms}}
    - {from: us, to: arbiter, link: {latency: 10ms}}
    - {from: eu, to: arbiter, link: {latency: 10ms}}
clients:
  - {name: us, datacentre: us, key_prefix: "us:", <<: &load {count: 4, rate: 20, start: 2s, keys: 500, mix: {incr: 1}}}
  - {name: eu, datacentre: eu, key_prefix: "eu:", <<: *load}
  - {name: homeless_us, datacentre: us, key_prefix: a, <<: *load}
  - {name: homeless_eu, datacentre: eu, key_prefix: b, <<: *load}
expect:
  objectives:
    - {clients: us, within: 58ms, at_least: 95%}
    - {clients: eu, within: 58ms, at_least: 95%}
    - {clients: homeless_us, within: 58ms, at_least: 25%}
    - {clients: homeless_eu, within: 58ms, at_least: 25%}
