# Copy these jobs to .gitlab-ci.yml.
#
# Each push runs every scenario on 100 seeds, a scheduled pipeline on 2,000. Four machines share the
# work. Failures are listed in the merge request, and the artifacts have the page of a failed run.
scenarios:
  image: debian:12
  parallel: 4
  variables:
    SEEDS: 1..100
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
      variables:
        SEEDS: 1..2000
    - when: on_success
  script:
    - scripts/install
    - cmake --preset release
    - cmake --build --preset release --target dunlin-sim
    - >-
      build/release/bin/dunlin-sim run scenarios/*.yaml --seeds "$SEEDS"
      --shard "${CI_NODE_INDEX:-1}/${CI_NODE_TOTAL:-1}" --quiet --out out --junit out/junit.xml
  artifacts:
    when: always
    paths:
      - out
    expire_in: 2 weeks
    reports:
      junit: out/junit.xml

# A scheduled pipeline also searches for new failures, from the corpus that the last one has left.
search:
  image: debian:12
  parallel: 4
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  cache:
    key: corpus-$CI_NODE_INDEX
    paths:
      - search/*/corpus
    when: always
  script:
    - scripts/install
    - cmake --preset release
    - cmake --build --preset release --target dunlin-sim
    - >-
      build/release/bin/dunlin-sim explore scenarios scenarios/family scenarios/cases
      --seconds 1800 --seed "$CI_PIPELINE_IID" --shard "${CI_NODE_INDEX:-1}/${CI_NODE_TOTAL:-1}"
      --out search
  artifacts:
    when: always
    paths:
      - search
    exclude:
      - search/*/corpus/**/*
    expire_in: 2 weeks
