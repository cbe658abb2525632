name: ci
on: [push, pull_request]
jobs:
  gate:
    runs-on: ubuntu-latest
    container: node:${{ matrix.node }}-bookworm
    strategy:
      matrix:
        node: [24, 26, 22, 20]
    steps:
      - uses: actions/checkout@v4
      - run: bash .ci/run
  real-riak:
    runs-on: ubuntu-latest
    env:
      RIAK_IMAGE: tiotjp/openriak-kv:3.4.0-ubuntu-noble-otp26 # the same image as in docker-compose.yml
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm ci
      - run: npm run test:containers
