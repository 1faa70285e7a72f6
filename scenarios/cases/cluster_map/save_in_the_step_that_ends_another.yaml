# A second SAVE reaches n2 when its store has just finished the first, whose client has not been
# told yet. Both must be answered, and give their memory back.
# proof: engine/node/admin/node_checkpoint.c
# - /* The store may have finished the last one in this step, while its client still waits. */ enum
# - store_status status = checkpoint->number != 0 ? STORE_BUSY : store_checkpoint(node->store,
# - &number);
# + enum store_status status = store_checkpoint(node->store, &number);
name: save_in_the_step_that_ends_another
seed_offset: 999848
duration: 1025200us
converge_within: 522s
cluster:
  checks_strict: false
  nodes: 4
  keyspace: {n: 2, r: 2, w: 1, dw: 0, pr: 0, pw: 1, sloppy: false, strict: true}
  partitions: 16
  vnodes: 16
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 140ms
  suspect_after: 2800ms
  dead_after: 650ms
  reconnect_after: 560ms
  handoff_interval: 5700ms
  anti_entropy_interval: 270ms
  read_repair: false
  restart_after_halt: 370ms
  store: {sync: always, sync_interval: 30ms, log_segment: 16KiB, compression: none}
  limits: {requests: 1}
  founders: 2
network:
  connection_timeout: 1100ms
  link:
    latency: {low: 10us, high: 6900us}
    messages:
      - {kinds: read, latency: {kind: exponential, mean: 3800us}}
disk: {sync_latency: {low: 500us, high: 5300us}, unsynced: drawn}
clients:
  - {name: a, count: 6, key_prefix: "ix:", keys: 20, context: last}
  - {name: b, count: 6, key_prefix: "ix:", keys: 20, context: last}
operations:
  - {at: 460us, client: a5, node: n1, persist: "ix:15"}
  - {at: 190ms, client: a3, node: n2, persist: "ix:15"}
  - {at: 200700us, client: b5, node: n1, setnx: "ix:15", size: 200}
  - {at: 486610us, client: a1, node: n3, persist: "ix:15"}
faults:
  - at: 317500us
    kind: keyspaces
    cluster:
      keyspaces:
        - name: second
          prefix: "ix:1"
          n: 3
          r: 1
          w: 3
          dw: 0
          pr: 0
          pw: 0
          sloppy: false
          strict: false
  - at: 483ms
    kind: keyspaces
    cluster: {keyspace: {n: 3, r: 2, w: 2, dw: 1, pr: 0, pw: 0, sloppy: false, strict: true}}
  - {at: 551670us, kind: checkpoint, nodes: "n1 n2 n3 n4"}
  - {at: 572200us, kind: checkpoint, nodes: "n2 n3"}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
