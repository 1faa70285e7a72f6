# Both logs are gone, and n1's receipt rots while n1 starts. So n1 cannot know of its loss, just as
# if the receipt had been damaged before the start, and no report is due.
# proof: harness/judge/truth/truth_copies.c
# - !lost->lacks_receipt &&
# +
name: receipt_rots_during_the_start
duration: 570200us
converge_within: 224400ms
seed_offset: 31487
cluster:
  forms_first: false
  nodes: 2
  keyspace: {n: 2, r: 2, w: 1, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false, siblings: error}
  keyspaces:
    - name: second
      prefix: "ej:1"
      n: 2
      r: 1
      w: 2
      dw: 0
      pr: 0
      pw: 0
      sloppy: false
      strict: false
  partitions: 8
  vnodes: 4
  placement: balanced
  request_timeout: 400ms
  gossip_interval: 124ms
  suspect_after: 580ms
  dead_after: 640ms
  hedge_after: 13400us
  handoff_interval: 340ms
  anti_entropy_interval: 740ms
  read_repair: false
  restart_after_halt: 740ms
  store: {sync: always, sync_interval: 56ms, log_segment: 16KiB}
  reconnect_after: 76ms
  auto_commit_after: 420ms
  scrub_interval: 2600ms
network: {connection_timeout: 3s, link: {latency: {low: 300us}}}
disk:
  after_sync_error: forgets
  write_latency: {low: 50us}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
clients:
  - {name: b, count: 1, key_prefix: "ej:"}
operations:
  - {at: 400ms, client: b1, setnx: "ej:8"}
faults:
  - {at: 560ms, kind: log_missing, nodes: "n1 n2", for: 10ms}
  - {at: 570ms, kind: bit_rot, nodes: n1, bits: 20}
expect: {activity: off, marks: [flush_installed, flush_installing, merge_job_begun]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
