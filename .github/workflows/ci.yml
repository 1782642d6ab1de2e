name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    name: JDK ${{ matrix.java }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        java: [21, 25]
    # .ci/run installs Debian packages as root, and some tests create network namespaces.
    container:
      image: debian:bookworm
      options: --init --privileged
    steps:
      - name: Install Git
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends ca-certificates git procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one becomes JAVA_HOME. The demo and some of the tests always run on 21 as well.
          java-version: |
            21
            ${{ matrix.java }}
      - run: .ci/run
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports-jdk-${{ matrix.java }}
          path: "**/target/surefire-reports/"
