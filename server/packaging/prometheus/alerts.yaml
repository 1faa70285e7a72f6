# Prometheus alert rules for Dunlin. docs/monitoring.md shows how to load them.
#
# Scrape each cluster as one job whose name begins with "dunlin". The links lead to the manual of
# the Debian package: replace their beginning if you keep it elsewhere.
groups:
  - name: dunlin
    rules:
      # The second part is for a target that service discovery has dropped, such as a deleted pod.
      - alert: DunlinNodeDown
        expr: |
          up{job=~"dunlin.*"} == 0
          or
          (
            max by (job, member) (dunlin_member_up == 0)
            unless on (job, member) label_replace(dunlin_node_info, "member", "$1", "node", "(.*)")
            unless on (job) up == 0
          )
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}{{ $labels.member }} is down"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinnodedown

      - alert: DunlinNodeCutOff
        expr: |
          count by (job, member) (dunlin_member_up == 0)
          and on (job, member) label_replace(dunlin_node_info, "member", "$1", "node", "(.*)")
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.member }} runs, but {{ $value }} of the nodes cannot reach it"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinnodecutoff

      - alert: DunlinNodeNotReady
        expr: dunlin_ready == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot answer reads and writes"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinnodenotready

      # The node with the best view counts, here and below: one that is cut off sees no other.
      - alert: DunlinNoFailureMargin
        expr: |
          min by (job, keyspace) (
            max by (job, keyspace, operation) (dunlin_may_fail{unit="node"})
          ) == 0
          and on (job) dunlin_members_down > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "One more failure would stop keys of keyspace {{ $labels.keyspace }}"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinnofailuremargin

      # When the last node dies too, the second part keeps this firing until the next rule does.
      - alert: DunlinQuorumLost
        expr: |
          max by (job, keyspace, operation) (dunlin_may_fail{unit="node"}) < 0
          or
          (
            max by (job, keyspace, operation) (
              ALERTS{alertname="DunlinQuorumLost", alertstate="firing"}
            )
            unless on (job) dunlin_node_info
            unless on (job) ALERTS{alertname="DunlinClusterDown", alertstate="firing"}
          )
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Keys of keyspace {{ $labels.keyspace }} have no {{ $labels.operation }} quorum"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinquorumlost

      # The other rules need a node that answers. A job whose targets service discovery has dropped
      # is remembered for a day. The last line is for a Prometheus that knows no such job.
      - alert: DunlinClusterDown
        expr: |
          group by (job) (last_over_time(up{job=~"dunlin.*"}[1d])) unless on (job) dunlin_node_info
          or absent(last_over_time(up{job=~"dunlin.*"}[1d]))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No node of the cluster {{ $labels.job }} gives metrics"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinclusterdown

      # Both sides count commands, also those that were refused before any replica was asked.
      - alert: DunlinRequestsFail
        expr: |
          sum by (job, instance) (
            rate(dunlin_command_errors_total{error=~"UNAVAILABLE|INDOUBT|BUSY|FULL|REFUSED"}[5m])
          ) / sum by (job, instance) (
            rate(dunlin_command_duration_seconds_count{command!~"ping|info"}[5m])
          ) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary:
            "{{ $value | humanizePercentage }} of the requests to {{ $labels.instance }} fail"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinrequestsfail

      # Each command by itself, so that quick reads do not hide slow updates. Left out are those
      # that take long by design.
      - alert: DunlinRequestsSlow
        expr: |
          histogram_quantile(0.99, rate(dunlin_command_duration_seconds_bucket{
            command!~"auth|hello|keys|dbsize|flushdb|flushall|save|dbackup|dcheckpoint|dmap|dprobe"
          }[5m])) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: >-
            One {{ $labels.command }} in 100 at {{ $labels.instance }} takes
            {{ $value | humanizeDuration }}
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinrequestsslow

      - alert: DunlinConsensusContended
        expr: |
          (
            rate(dunlin_consensus_ballots_lost_total[5m])
            + rate(dunlin_consensus_updates_in_doubt_total[5m])
          ) / rate(dunlin_consensus_rounds_total[5m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Rounds of consensus keep failing at {{ $labels.instance }}"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinconsensuscontended

      - alert: DunlinScriptsStopped
        expr: rate(dunlin_scripts_stopped_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Scripts keep reaching their limits at {{ $labels.instance }}"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinscriptsstopped

      - alert: DunlinClientsWaitForMemory
        expr: dunlin_blocked_clients > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Clients of {{ $labels.instance }} wait for memory"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinclientswaitformemory

      - alert: DunlinConnectionsRunOut
        expr: dunlin_connected_clients / dunlin_connected_clients_limit > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary:
            "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its connections"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinconnectionsrunout

      - alert: DunlinDiskSpaceLow
        expr: dunlin_disk_free_bytes < dunlin_table_bytes / 4 + 2 * dunlin_disk_reserve_bytes
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of free disk space"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlindiskspacelow

      - alert: DunlinDiskFullOrFailing
        expr: max by (job, instance) (dunlin_store_state{state!="ok"}) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full, stalled or reports errors"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlindiskfullorfailing

      - alert: DunlinCorruptionNotRepaired
        expr: dunlin_damages > 0 unless dunlin_damages_beyond_healing > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has corrupt data that is not repaired yet"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlincorruptionnotrepaired

      - alert: DunlinCheckpointsPileUp
        expr: dunlin_checkpoints > 3
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps many checkpoints, which hold disk space"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlincheckpointspileup

      - alert: DunlinMerkleTreeWrong
        expr: increase(dunlin_tree_mismatches_total[1h]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found a Merkle tree that did not match its data"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinmerkletreewrong

      - alert: DunlinDataLost
        expr: >-
          dunlin_damages_beyond_healing > 0 or dunlin_partitions_with_losses > 0
          or dunlin_blocks_bad > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has lost data that other replicas cannot give back"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlindatalost

      - alert: DunlinHintsNearLimit
        expr: dunlin_hint_bytes / dunlin_hint_limit_bytes > 0.8 and dunlin_hint_limit_bytes > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary:
            "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its space for hints"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinhintsnearlimit

      - alert: DunlinSyncStalled
        expr: |
          dunlin_partitions_not_in_sync > 0
          and dunlin_partitions_not_in_sync >= dunlin_partitions_not_in_sync offset 30m
          and dunlin_partitions_not_in_sync offset 30m > 0
          unless dunlin_partitions_to_stream < dunlin_partitions_to_stream offset 30m
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} makes no progress with {{ $value }} partitions"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinsyncstalled

      - alert: DunlinTombstonesPileUp
        expr: dunlin_tombstones > 0 and dunlin_tombstone_gc_age_seconds > 6 * 3600
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps {{ $value }} tombstones that it cannot collect"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlintombstonespileup

      - alert: DunlinExpiredKeysPileUp
        expr: dunlin_expiry_lag_seconds > 1800
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot remove expired keys, and its data grows"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinexpiredkeyspileup

      # A node exports this only while it cannot remove expired keys.
      - alert: DunlinExpiredKeysFillDisk
        expr: dunlin_disk_lasts_seconds < 86400
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ $labels.instance }} cannot remove expired keys, and its disk will be full in
            {{ $value | humanizeDuration }}
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinexpiredkeysfilldisk

      - alert: DunlinClockWrong
        expr: dunlin_clock_wrong == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from most others"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinclockwrong

      - alert: DunlinSettingsDiffer
        expr: dunlin_settings_differ == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} and another member have different settings"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinsettingsdiffer

      # An hour leaves time for a change that goes from node to node.
      - alert: DunlinSettingsDrift
        expr: group by (job, setting) (dunlin_member_setting_differs)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Members differ in {{ $labels.setting }}"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinsettingsdrift

      - alert: DunlinReloadFailed
        expr: dunlin_reload_failed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} could not reload, and has its old settings"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinreloadfailed

      - alert: DunlinCertificateExpires
        expr: dunlin_certificate_expiry_seconds < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlincertificateexpires

      - alert: DunlinLoginsFail
        expr: rate(dunlin_failed_logins_total[5m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Logins at {{ $labels.instance }} keep failing"
          runbook_url: file:///usr/share/doc/dunlin/docs/runbook.md#dunlinloginsfail
