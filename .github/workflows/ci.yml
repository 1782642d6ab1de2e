name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # by release.yml

permissions:
  contents: read

jobs:
  stage:
    name: ${{ matrix.stage }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, demo, verify, machine, publish]
    # .ci/run installs Debian packages as root, and some tests create network namespaces.
    container:
      image: debian:bookworm
      options: --init --privileged
    steps:
      - name: Install Git
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends ca-certificates git procps zstd
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          # Maven uses root's own home folder, which is not $HOME in this container. Let both be one.
          mkdir -p "$HOME/.m2"
          ln -s "$HOME/.m2" /root/.m2
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v5
        if: matrix.stage == 'machine'
        with:
          node-version: 26
      - uses: gradle/actions/setup-gradle@v5
        if: matrix.stage == 'publish'
        with:
          gradle-version: 9.3.1
          cache-disabled: true # the stage uses empty home folders
      # Each stage downloads other artifacts, so each has its own cache.
      - uses: actions/cache@v4
        with:
          path: ~/.m2/repository
          key: maven-${{ matrix.stage }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-${{ matrix.stage }}-
      - run: .ci/run ${{ matrix.stage }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports-${{ matrix.stage }}
          path: "**/target/surefire-reports/"
