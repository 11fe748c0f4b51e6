# Checks every day whether the agent can run in the newest release of RocketMQ.
name: Newest RocketMQ

on:
  schedule:
    - cron: "43 4 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: mvn -B -ntp package -DskipTests -pl broker-agent -am
      - run: .ci/check-newest-rocketmq
