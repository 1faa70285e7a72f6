# For a fork of Dunlin: copy these jobs to .gitlab-ci.yml.
#
# Each push runs the scenarios of scenarios/sweep.txt on 20 seeds, and a scheduled pipeline on 500.
# Four machines share the work. Failures are listed in the merge request, and the artifacts have
# index.html, summary.md and the page of each failure.
scenarios:
  image:
    name: mambaorg/micromamba:2-debian12
    docker: {user: root}
    kubernetes: {user: "0"}
  parallel: 4
  variables:
    SEEDS: 1..20
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      variables:
        SEEDS: 1..500
    # A merge request shows its branch's pipeline, so it needs no second one.
    - if: $CI_PIPELINE_SOURCE != "merge_request_event"
  script:
    - scripts/install build
    - PATH=$PWD/build/tools/bin:$PATH
    - cmake --preset release -D DUNLIN_TESTS=OFF
    - cmake --build --preset release --target dunlin-sim
    - >-
      build/release/bin/dunlin-sim run $(cat scenarios/sweep.txt) --seeds "$SEEDS" --pretty
      --shard "${CI_NODE_INDEX:-1}/${CI_NODE_TOTAL:-1}" --quiet --out out --junit out/junit.xml
      --known tests/known_failures.yaml
  artifacts:
    when: always
    paths:
      - out
    expire_in: 2 weeks
    reports:
      junit: out/junit.xml

# A scheduled pipeline also searches for new failures, from the corpus that the last one has left.
search:
  image:
    name: mambaorg/micromamba:2-debian12
    docker: {user: root}
    kubernetes: {user: "0"}
  parallel: 4
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  cache:
    key: corpus-$CI_NODE_INDEX
    paths:
      - search/*/corpus
    when: always
  script:
    - scripts/install build
    - PATH=$PWD/build/tools/bin:$PATH
    - cmake --preset release -D DUNLIN_TESTS=OFF
    - cmake --build --preset release --target dunlin-sim
    - >-
      build/release/bin/dunlin-sim explore $(cat scenarios/sweep.txt) scenarios/cases --pretty
      --seconds 1800 --seed "$CI_PIPELINE_IID" --shard "${CI_NODE_INDEX:-1}/${CI_NODE_TOTAL:-1}"
      --out search --known scenarios/open
  artifacts:
    when: always
    paths:
      - search
    exclude:
      - search/*/corpus/**/*
    expire_in: 2 weeks
