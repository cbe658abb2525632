name: release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
  workflow_dispatch: # builds and tests without publishing
permissions: {}
jobs:
  test:
    uses: ./.github/workflows/ci.yml
    permissions:
      contents: read
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Check that the tag matches the version
        if: github.ref_type == 'tag'
        run: |
          version=$(node -p "require('./package.json').version")
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has $version. Delete the tag, and tag a commit with a matching version."
            exit 1
          fi
      - run: npm ci
      - name: Build and test the package
        run: |
          mkdir "$RUNNER_TEMP/release"
          npm pack --pack-destination "$RUNNER_TEMP/release"
          bash .ci/smoke-test package "$RUNNER_TEMP"/release/ringpost-*.tgz
      - name: Build and test the image
        run: |
          docker build --tag ringpost \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --label "org.opencontainers.image.revision=$GITHUB_SHA" .
          bash .ci/smoke-test image ringpost
          docker save --output "$RUNNER_TEMP/release/image.tar" ringpost
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: ${{ runner.temp }}/release
          retention-days: 7
  # A separate job, so that no dependency runs with write access.
  publish:
    if: github.event_name == 'push'
    needs: [test, build]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      # The release is created last, so that the job can be run again after a failed push.
      - name: Push the image and create the release
        run: |
          version=${GITHUB_REF_NAME#v}
          image=ghcr.io/${GITHUB_REPOSITORY,,}:$version
          docker load --input image.tar
          docker tag ringpost "$image"
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          docker push "$image"
          changelog=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md#${version//./}
          gh release create "$GITHUB_REF_NAME" "ringpost-$version.tgz" --repo "$GITHUB_REPOSITORY" --verify-tag \
            --title "Ringpost $version" \
            --notes "See the [changes and upgrade steps]($changelog). The Docker image for amd64 is \`$image\`."
