name: ci
on:
  push:
    branches: ['**']
  pull_request:
  workflow_call: # release.yml runs these jobs for a tag
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init # reaps the orphans of processes that the tests kill
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/prepare-container
      - run: bash .ci/run
  # Runs directly on the runner, because a job container cannot start containers or mount file systems.
  real-riak:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm ci
      - run: npm run test:containers
        env:
          RIAK_IMAGE: tiotjp/openriak-kv:3.4.0-ubuntu-noble-otp26 # the same image as in docker-compose.yml
      - name: Run the tests that a job container skips
        run: sudo env "PATH=$PATH" npx vitest run test/containers power-cut read-only-disk adapters/disks
  compose:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Validate the profiles and the override for tests
        run: RIAK_COOKIE=$(openssl rand -hex 32) docker compose -f docker-compose.yml -f cluster/compose-ports.yml --profile '*' config --quiet
      - run: bash .ci/smoke-test compose
