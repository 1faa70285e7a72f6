# A cluster of the last release loses no write to a power cut once its version is raised.
#
# proof: engine/data/keyspace_config.c
# - config->dw == 0 && !keeps_dw;
# + config->dw == 0 && !keeps_dw && false;
name: raised_version_syncs_writes
duration: 6s
cluster: {nodes: 3, partitions: 4, node_settings: [{nodes: all, old_program: true}]}
disk: {unsynced: lost}
clients: [{count: 4, rate: 200, start: 4s, stop: 5500ms, keys: 1000, mix: {set: 1}}]
faults:
  - {at: 500ms, for: 200ms, kind: upgrade, nodes: all}
  - {at: 2s, kind: raise_version}
  - {at: 5400ms, for: 200ms, kind: crash, how: power, nodes: all}
expect:
  figures: [{figure: writes_lost, at_most: 0}]
  marks: [version_raised]
