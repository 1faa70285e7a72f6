# Monzo, July 2019: new Cassandra nodes owned keys before they had their data, and reads found
# nothing.
# https://monzo.com/blog/2019/09/08/why-monzo-wasnt-working-on-july-29th
#
# Predicted: no read finds nothing, and 99.9 % are answered, since former owners answer until the
# data has moved.
name: monzo_adds_nodes
proves: no read misses a stored key while three nodes join nine
duration: 8s
cluster: {nodes: 12, founders: 9}
clients: [{count: 9, rate: 300, retries: 1, keys: 3000, stored: true, mix: {get: 9, set: 1}}]
faults: [{at: 2s, kind: join, nodes: n10..n12}]
expect:
  figures: [{figure: reads_empty, at_most: 0}, {figure: answered_permille, at_least: 99.9%}]
