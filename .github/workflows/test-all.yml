name: test-all
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
jobs:
  test-all:
    runs-on: ubuntu-latest
    container: node:24-bookworm
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the rolling upgrade test builds an earlier commit
      - run: bash .ci/install
      - run: npm ci
      - run: npm run test:all
