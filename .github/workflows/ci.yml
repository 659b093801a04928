name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 5 * * 1" # a new version of a dependency can break `pip install` without any commit

permissions:
  contents: read

jobs:
  unlocked: # after a commit, the part "installed" does this
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    container: python:3.15-slim-bookworm
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: .ci/read-only python3 --unlocked
  check:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        part: [core, contract, servers, installed]
    container:
      image: python:3.15-slim-bookworm # .ci/run installs Debian's packages, as root
      # The tests need orphaned processes to be reaped, and run programs from /dev/shm. The test of a full disk
      # calls unshare and mount, which Docker allows only with the last two options.
      options: --init --tmpfs /dev/shm:rw,exec,size=4g,mode=1777 --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    timeout-minutes: 40
    steps:
      - name: Install the base system
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git make openssl procps tzdata
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - run: .ci/run ${{ matrix.part }}
