# Dunlin's own tests, with one job for each command. docs/internals/testing.md describes the tiers.
name: tests

on:
  push:
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  push:
    strategy:
      fail-fast: false
      matrix:
        command:
          - test
          - lint
          - test rest
          - test real instructions play
          - test sanitized_core
          - test clang
    uses: ./.github/workflows/job.yml
    with:
      command: ${{ matrix.command }}
      minutes: 45

  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        command:
          - test slow
          - test pauses
          - test sanitizers
          - test threads fuzzers
          - test pages library packages
          - test proofs
          - test invariants determinism
          - test seeds drawn search large drills
          - lint --full
    uses: ./.github/workflows/job.yml
    with:
      command: ${{ matrix.command }}
      minutes: 120
