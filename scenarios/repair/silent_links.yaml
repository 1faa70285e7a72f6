# Proves that connections which die without a word are noticed and made anew: something between the
# nodes forgets them, and the kernels of both ends go on trying for minutes. Once the network is
# well again, requests are answered.
name: silent_links
proves: connections that died without a word are soon made anew
duration: 30s
cluster:
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2}
network: {connection_timeout: 5m}
clients:
  - {name: client, count: 3, nodes: all, rate: 60, start: 2s, keys: 30, timeout: 2500ms, mix: {read: 1, put: 1, get: 1, set: 1}}
faults:
  - {at: 3s..5s, for: 1s..4s, kind: link, from: all, to: all, link: {loss: 9/10}}
