# One job of tests.yml: a script on a bare Debian 12 with micromamba, by the rules of .ci/run.
name: job

on:
  workflow_call:
    inputs:
      command:
        description: a script in scripts/, and its arguments
        type: string
        required: true
      minutes:
        description: the time limit
        type: number
        required: true

jobs:
  run:
    runs-on: ubuntu-latest
    container:
      image: mambaorg/micromamba:2-debian12
      # Tests mount small file systems and enter a bare system. In CI they may not skip that.
      options: --user root --init --privileged --shm-size 1g
    timeout-minutes: ${{ inputs.minutes }}
    steps:
      # The linters and the tests of upgrades need the history, and the checkout needs git for it.
      - run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/run scripts/${{ inputs.command }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs of ${{ inputs.command }}
          path: |
            build/steps
            build/*/real
            build/*/search
