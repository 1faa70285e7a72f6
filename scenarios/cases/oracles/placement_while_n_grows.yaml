# The run ends while n grows. The placement oracle judged the former owners by the next n.
# proof: harness/run/final/run_judge.c
# - if (!run->map_is_changing)
name: placement_while_n_grows
duration: 350ms
converge_within: 5s
seed_offset: 279137
cluster:
  nodes: 5
  founders: 5
  keyspace: {n: 3, r: 2, w: 2, strict: false, sloppy: false, dw: 0}
  partitions: 16
  request_timeout: 1s
  anti_entropy_interval: 30s
  handoff_interval: 0
  store: {sync: always, log_segment: 64KiB}
  clock: {offset: 1s, drift_per_million: 500}
  keyspaces:
    - {name: log, prefix: "l:", n: 3, r: 2, w: 2, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
network: {link: {latency: {low: 20ms}}}
clients:
  - {name: client, count: 1}
operations:
  - {at: 340ms, client: client1, set: k12}
faults:
  - {at: 340ms, kind: keyspaces, cluster: {keyspace: {n: 4, r: 3, w: 3}}}
expect: {convergence: off, activity: off}
disk: {write_latency: {low: 50ms}, read_latency: {low: 100us}, sync_latency: {low: 1ms}}
reaches:
  - {figure: writes, at_least: 1}
