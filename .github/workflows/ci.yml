# Runs each stage of .ci/run, or at night each shard of .ci/nightly, as a job of its own.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      suite:
        description: The script in .ci
        type: choice
        options: [run, nightly]
  workflow_call:
    inputs:
      suite:
        description: The script in .ci
        type: string
        required: true

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  SUITE: ${{ inputs.suite || (github.event_name == 'schedule' && 'nightly' || 'run') }}

jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v5
      # The Kubernetes shard needs cgroup v1, which hosted runners lack.
      - id: list
        run: echo "stages=$(".ci/$SUITE" --list | jq -Rnc '[inputs] - ["kubernetes"]')" >> "$GITHUB_OUTPUT"

  stage:
    name: ${{ matrix.stage }}
    needs: list
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.list.outputs.stages) }}
    container:
      image: buildpack-deps:bookworm
      # The tests create network namespaces, mount loop devices and trace processes.
      options: --privileged --init --volume /dev:/dev
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # An upgrade test builds the previous release.
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/toolchain
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/cache@v4
        with:
          path: /root/.m2/repository
          key: maven-${{ matrix.stage }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - run: .ci/"$SUITE" "$STAGE"
        env:
          STAGE: ${{ matrix.stage }}
      # The workflow cannot commit, so it offers a failed seed as a patch.
      - if: always()
        run: mkdir -p target && git diff -- .ci/failed-seeds | tee target/failed-seeds.patch
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.stage }}
          if-no-files-found: ignore
          path: |
            */target/*-reports
            */target/site/jacoco
            integration-tests/target/failover-report.txt
            integration-tests/target/failures
            integration-tests/target/campaign
            integration-tests/target/lifecycle
            controller-server/src/test/resources/io/mqcontroller/fuzz
            target/failed-seeds.patch
            target/known-faults
            target/results
