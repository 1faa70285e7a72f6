# A backup marks partitions as at risk although the absent members are one short of a write quorum.
# proof: engine/cluster/backup_risk.c
# - return all.missing >= writes->w;
# + return all.missing + 1 >= writes->w;
# scenario: itself by backup_risk
name: backup_marks_without_cause
duration: 3s
cluster: {partitions: 4, keyspace: {sloppy: false}}
clients: [{name: writer, count: 1, rate: 20, stop: 900ms, mix: {set: 1}}]
faults:
  - {at: 1s, kind: crash, nodes: n3, for: 2s}
  - {at: 1500ms, kind: backup, nodes: n1}
reaches: [{figure: backups, at_least: 1}]
