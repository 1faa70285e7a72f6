# An audit sends DSET, which stores a string, to the keys of all groups. So the second group must
# not spell its keys as hashes either, or its next HGET is rightly refused with WRONGTYPE.
# proof: harness/scenario/scenario_cluster.c
# - (group->audits || bytes_start_with(name.name,
# + (bytes_start_with(name.name,
name: audit_puts_a_string_into_a_hash
duration: 3s
spelling: hashes
cluster: {nodes: 3, partitions: 4}
clients:
  - {name: first, count: 1, key_prefix: a, keys: 2, start: 1s, rate: 10, mix: {set: 1, get: 1}}
  - {name: second, count: 1, key_prefix: b, keys: 2, start: 1s, rate: 10, mix: {set: 1, get: 3}}
faults:
  - {at: 2s, kind: audit, operation: put}
