name: test-all
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test-all:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init # reaps the orphans of processes that the tests kill
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the rolling upgrade test builds earlier releases
      - uses: ./.github/actions/prepare-container
      - run: bash .ci/install
      - run: npm ci
      - run: npm run test:all
