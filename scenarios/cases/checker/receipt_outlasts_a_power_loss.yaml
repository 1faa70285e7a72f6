# Both logs lose a write that is four seconds old, and then the power fails. Its receipt was synced
# long before, so the loss of power is no excuse for a start that misses the loss.
# proof: engine/store/recovery/recovery_log.c
# - (!facts->rolled_back || facts->repaired);
# + (!facts->rolled_back || facts->repaired) && said->boot == store->log->receipt.said.boot;
name: receipt_outlasts_a_power_loss
duration: 5s
cluster:
  nodes: 2
  partitions: 1
  keyspace: {n: 2, r: 1, w: 2}
clients:
  - {name: a, count: 1}
operations:
  - {at: 100ms, client: a1, set: k0}
faults:
  - {at: 4100ms, kind: log_missing, nodes: all, for: 10ms}
  - {at: 4105ms, kind: crash, nodes: all, for: 10ms, how: power}
expect: {activity: off, marks: [log_shorter_than_receipt]}
