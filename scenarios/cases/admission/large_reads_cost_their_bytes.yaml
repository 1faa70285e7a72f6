# A read took as little credit for a megabyte as for a byte. The least credit of all lanes then
# filled the links for seconds, and the updates of a quiet keyspace ended in doubt.
# proof: engine/node/coordinator/admission/admission.c
# - / LANE_UNIT * LANE_UNIT;
# + * 0;
name: large_reads_cost_their_bytes
duration: 6s
cluster: {nodes: 6, keyspaces: [{name: quiet, prefix: "q:"}]}
network: {host_bandwidth: 12MiB}
clients: # The cluster can take 45 of these reads a second.
  - {name: flood, count: 12, rate: 130, stored: true, keys: 50, value_size: 1000000, values: random,
     mix: {get: 1}}
  - {name: quiet, count: 3, rate: 20, key_prefix: "q:", mix: {incr: 1}}
expect:
  objectives: [{clients: quiet, at_least: 100%}, {clients: flood, at_least: 24%}]
