name: Kibana

on: workflow_dispatch

permissions:
  contents: read

jobs:
  dashboards:
    name: dashboards in a real Kibana
    runs-on: ubuntu-latest # it has Docker, Maven, Chrome with chromedriver, curl and jq
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: distribution/kibana/try
      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with:
          name: kibana-screenshots
          path: |
            target/kibana/*.png
            target/kibana/*.log
