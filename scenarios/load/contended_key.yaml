# Proves that a plain write is taken however many others write the key. Each write is on its way to
# an owner for longer than the others leave between theirs, so that it always finds something newer
# there. If an owner sent it back each time, the write would never end.
name: contended_key
proves: plain writes of one key by many clients all end in time, also where the network is slow
duration: 8s
converge_within: 60s
cluster:
  nodes: 5
  request_timeout: 250ms
network:
  link: {latency: {low: 16ms}}
clients:
  - {name: client, count: 8, node: any, rate: 120, start: 1s, keys: 1, mix: {set: 2, remove: 1}}
expect:
  figures:
    - {figure: attempts_succeeded_permille, clients: client, at_least: 1000}
