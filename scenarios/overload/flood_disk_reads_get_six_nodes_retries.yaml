# The bottleneck is the reads of the disks. The cluster can take about 275 commands a second, and
# gets three times as many for twelve seconds.
name: flood_disk_reads_get_six_nodes_retries
proves: a flood of GET only slows the cluster down
duration: 29s
converge_within: 600s
cluster: {nodes: 6, store: {cache: 64KiB}}
disk: {iops: 150}
clients:
  - <<: &load
      count: 6
      key_prefix: f
      value_size: 450
      keys: 30000
      values: random
      mix: {get: 1}
      retries: 2
    name: before
    start: 2s
    stop: 5s
    rate: 137.5
    stored: true
  - {<<: *load, name: rising, start: 5s, stop: 7s, rate: 825}
  - {<<: *load, name: flood, start: 7s, stop: 15s, rate: 825}
  - {<<: *load, name: ending, start: 15s, stop: 17s, rate: 825}
  - {<<: *load, name: settling, start: 17s, stop: 19s, rate: 137.5}
  - {<<: *load, name: after, start: 19s, stop: 29s, rate: 137.5}
expect:
  availability: measured
  objectives:
    - {clients: after, within: 1s, at_least: 100%}
  figures:
    - {figure: answered_permille, clients: flood, at_least: 234} # 70 % of what it can take
