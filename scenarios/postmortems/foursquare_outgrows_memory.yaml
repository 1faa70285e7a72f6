# Foursquare, 2010: the data outgrew memory, and scattered reads of small records went to disk.
# From the summary in https://github.com/danluu/post-mortems
#
# Predicted: the cache holds a tenth. Each disk is asked for 600 * 2/3 * 0.9 = 360 reads a second
# and gives 200, so it is saturated throughout and at most 60 % are answered.
name: foursquare_outgrows_memory
proves: scattered reads beyond the cache overwhelm disks of 200 operations a second
duration: 10s
cluster: {store: {cache: 1MiB}}
disk: {read_latency: 5ms, iops: 200}
clients:
  - {count: 6, rate: 600, keys: 30000, value_size: 300, values: random, stored: true, mix: {get: 1}}
expect:
  figures:
    - {figure: disk_saturated_milliseconds_max, at_least: 9000}
    - {figure: answered_permille, at_most: 60%}
