# For a fork of Dunlin: copy this file to .github/workflows/scenarios.yml.
#
# Each push runs the scenarios of scenarios/sweep.txt on 20 seeds, and each night on 500. Four
# machines share the work. The summary names each cause of failures, and the artifact of a machine
# has the page of a failed run.
# Each night they also search for new failures, from the corpus that the night before has left.
name: scenarios

on:
  push:
  pull_request:
  schedule:
    - cron: "17 2 * * *"

jobs:
  scenarios:
    runs-on: ubuntu-latest
    container:
      image: mambaorg/micromamba:2-debian12
      options: --user root
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
      - run: |
          scripts/install build
          PATH=$PWD/build/tools/bin:$PATH
          cmake --preset release -D DUNLIN_TESTS=OFF
          cmake --build --preset release --target dunlin-sim
      - run: |
          # shellcheck disable=SC2046 # the list has folders and patterns
          build/release/bin/dunlin-sim run $(cat scenarios/sweep.txt) --seeds "$SEEDS" \
            --shard "$SHARD/4" --pretty --quiet --out out --known tests/known_failures.yaml
        env:
          SEEDS: ${{ github.event_name == 'schedule' && '1..500' || '1..20' }}
          SHARD: ${{ matrix.shard }}
      - if: always()
        run: |
          summary=out/shard-$SHARD-of-4/summary.md
          [ ! -e "$summary" ] || cat "$summary" >>"$GITHUB_STEP_SUMMARY"
        env:
          SHARD: ${{ matrix.shard }}
      - uses: actions/upload-artifact@v7
        if: failure() || cancelled()
        with:
          name: failures-${{ matrix.shard }}
          path: out

  search:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    container:
      image: mambaorg/micromamba:2-debian12
      options: --user root
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
      - run: |
          scripts/install build
          PATH=$PWD/build/tools/bin:$PATH
          cmake --preset release -D DUNLIN_TESTS=OFF
          cmake --build --preset release --target dunlin-sim
      - uses: actions/cache/restore@v6
        with:
          path: search/*/corpus
          key: corpus-${{ matrix.shard }}-${{ github.run_id }}
          restore-keys: corpus-${{ matrix.shard }}-
      - run: |
          # shellcheck disable=SC2046 # the list has folders and patterns
          build/release/bin/dunlin-sim explore $(cat scenarios/sweep.txt) scenarios/cases --pretty \
            --seconds 1800 --seed "$GITHUB_RUN_NUMBER" --shard "$SHARD/4" --out search \
            --known scenarios/open
        env:
          SHARD: ${{ matrix.shard }}
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: search/*/corpus
          key: corpus-${{ matrix.shard }}-${{ github.run_id }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: search-${{ matrix.shard }}
          path: |
            search
            !search/*/corpus/**
