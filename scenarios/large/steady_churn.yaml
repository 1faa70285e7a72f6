# Some node is always down, another one every 15 seconds, while keys are deleted. Of the 4,000
# tombstones that this makes, only those of the last few rounds may be left at any time.
name: steady_churn
proves: dead keys level off among 300 nodes that are never all up
duration: 53s
cluster: {nodes: 300, request_timeout: 500ms, dead_after: 1s, anti_entropy_interval: 6s}
clients:
  - {name: deleter, count: 5, node: any, start: 8s, rate: 30, keys: 100000, retries: 2, mix: {remove: 1}}
faults:
  - {at: 8s, kind: rolling_restart, how: kill, nodes: n1..n3, period: 15s, for: 15100ms}
expect:
  backlogs: measured
  marks: [partition_watermark_advanced]
  figures:
    - {figure: dead_keys_max, at_most: 3000}
    - {figure: halts, at_most: 0}
