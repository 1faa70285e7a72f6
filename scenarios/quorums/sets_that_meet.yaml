# Proves that readers find a value at any moment while many clients set one key through all nodes,
# one of which has a late clock: most of these writes meet a newer one, and get a later timestamp
# when others have superseded them already.
name: sets_that_meet
proves: a key that many clients set at once is never empty
duration: 10s
cluster:
  nodes: 5
  keyspace: {n: 5, r: 5, w: 5, sloppy: false}
  node_settings: [{nodes: random, clock: {offset: -5s}}]
  read_repair: false
network: {link: {latency: {low: 4ms}}}
clients:
  - {name: writer, count: 7, node: any, rate: 200, start: 2s, keys: 1, mix: {set: 1}}
  - {name: reader, count: 12, node: any, rate: 700, start: 2s, keys: 1, mix: {get: 1}}
