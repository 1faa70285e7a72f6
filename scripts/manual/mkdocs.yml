# scripts/site builds the site with this file. The pages are in the order of docs/README.md.
site_name: Dunlin
site_url: !ENV [SITE_URL, "http://127.0.0.1:8000/"]
docs_dir: ../../build/site_pages
site_dir: ../../build/site
use_directory_urls: false
theme:
  name: material
  custom_dir: theme
  font: false  # the theme would load fonts from another host
  palette: {primary: blue grey}
  features: [navigation.tabs]
markdown_extensions:
  - pymdownx.superfences
  - sane_lists  # a numbered list keeps its numbers after a block of code
  - toc:
      permalink: true
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
nav:
  - Home: README.md
  - Start:
      - tutorial.md
      - simulation/start.md
      - concepts.md
      - platforms.md
  - Build an application:
      - from_redis.md
      - guarantees.md
      - recipes.md
      - clients.md
      - failover.md
      - scripts.md
  - Test your code:
      - simulation/test.md
      - simulation/programs.md
      - ci/README.md
  - Simulate a cluster:
      - simulation/play.md
      - simulation/scenarios.md
      - simulation/faults.md
      - simulation/oracles.md
      - simulation/simulator.md
      - simulation/failures.md
      - simulation/views.md
      - simulation/tradeoff.md
      - simulation/compare.md
      - simulation/explore.md
      - simulation/real.md
  - Operate:
      - deploy.md
      - monitoring.md
      - symptoms.md
      - runbook.md
      - disks.md
      - recovery.md
      - topology.md
      - regions.md
      - backup.md
      - upgrade.md
      - security.md
      - machines.md
      - kubernetes.md
  - Reference:
      - reference/command_line.md
      - reference/commands.md
      - reference/guarantee_details.md
      - reference/settings.md
      - reference/metrics.md
      - reference/simulator_metrics.md
      - reference/resources.md
      - reference/lua.md
      - reference/access.md
      - reference/cluster_setup.md
      - reference/status_and_logs.md
      - reference/disk_details.md
      - reference/backup_risks.md
      - reference/scenario_keys.md
      - reference/fault_kinds.md
      - reference/oracle_list.md
      - reference/simulator_output.md
      - reference/browser_details.md
      - reference/simulator_details.md
      - reference/test_details.md
      - reference/program_details.md
      - reference/client_details.md
      - reference/backup_details.md
      - reference/topology_details.md
      - performance.md
      - library.md
      - reference/library_details.md
      - releases.md
      - reference/old_releases.md
      - Formats:
          - formats/backup.md
          - formats/cluster_map.md
          - formats/keys.md
          - formats/log.md
          - formats/manifest.md
          - formats/map_messages.md
          - formats/node_state.md
          - formats/objects.md
          - formats/peer_protocol.md
          - formats/table.md
          - formats/updates.md
          - formats/versions.md
  - Internals:
      - internals/README.md
      - internals/architecture.md
      - internals/waits.md
      - internals/glossary.md
      - internals/causality.md
      - internals/map.md
      - internals/loss.md
      - internals/hints.md
      - internals/tombstones.md
      - internals/expiry.md
      - internals/consensus.md
      - internals/storage.md
      - internals/store_benchmark.md
      - internals/benchmarks.md
      - internals/search.md
      - internals/evidence.md
      - internals/checker.md
      - internals/testing.md
