name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    container:
      image: debian:bookworm # .ci/run installs Debian's packages, as root
      options: --init --shm-size=4g # the tests need orphaned processes to be reaped, and write to /dev/shm
    timeout-minutes: 40
    steps:
      - name: Install the base system
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends bzip2 ca-certificates git make openssl procps python3 python3-venv
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "21"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run
