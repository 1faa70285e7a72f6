# Discord, 2022: reads queued at network disks that take a millisecond or two.
# From its post "How Discord Supercharges Network Disks for Extreme Low Latency".
#
# Predicted: a disk gives 4 / 1.5 ms = 2,667 reads a second. With two reads for each request, three
# disks carry 4,000 requests. The ramp passes that after two thirds of the run, so the disks are
# saturated for 0.7 to 1.5 s, and p99 exceeds 100 ms.
#
# Found: 2.2 to 2.4 s. A request costs six reads: read repair asks all three replicas, and with its
# clock a value of 500 bytes exceeds `inline_value`, which takes a second read. So the disks carry
# 1,333 requests, which the ramp passes after 0.6 s. At a steady 1,000 they are 76 % busy.
name: discord_network_disks
proves: with four readers, network disks saturate at about 1,300 uncached reads a second
duration: 3s
cluster: {store: {cache: 64KiB}}
disk: {read_latency: 1ms..2ms, queue_depth: 4}
clients:
  - {count: 6, rate: 100, ramp_to: 6000, keys: 20000, value_size: 500, stored: true, mix: {get: 1}}
expect:
  figures:
    - {figure: disk_saturated_milliseconds_max, at_least: 2000, at_most: 2600}
    - {figure: read_microseconds_p99, at_least: 100000}
