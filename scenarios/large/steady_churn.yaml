# Some node is always down, another one every 15 seconds, while keys are deleted and expire. Of the
# 11,000 dead copies that this makes, only those of the last few rounds may be left at any time.
name: steady_churn
proves: dead keys level off among 300 nodes that are never all up
duration: 128s
cluster: {nodes: 300, request_timeout: 500ms, dead_after: 1s, anti_entropy_interval: 6s}
clients:
  - {name: deleter, count: 2, node: any, start: 8s, rate: 15, keys: 100000, retries: 2, mix: {remove: 1}}
  - {name: sessions, count: 2, node: any, start: 8s, rate: 15, key_prefix: s, keys: 100000, retries: 2, ttl: 1s..2s, mix: {set: 1}}
faults:
  - {at: 8s, kind: rolling_restart, how: kill, nodes: n1..n8, period: 15s, for: 15100ms}
expect:
  backlogs: measured
  marks: [partition_watermark_advanced]
  figures:
    - {figure: dead_keys_max, at_most: 4000}
    - {figure: halts, at_most: 0}
