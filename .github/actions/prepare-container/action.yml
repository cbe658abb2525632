name: Prepare the job container
description: Lets the tests run as root in a Node.js container, including those that need OpenSearch.
runs:
  using: composite
  steps:
    # The runner's user owns both folders. actions/checkout trusts the workspace only during its own step,
    # and Firefox does not start as root if another user owns the home folder.
    - shell: bash
      run: |
        git config --system --add safe.directory "$GITHUB_WORKSPACE"
        chown root "$HOME"
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
        post-cleanup: none
    # .ci/suites would install it too, but skips its tests if that fails.
    - shell: bash
      run: |
        bash .ci/install-opensearch /opt/opensearch
        echo TEST_OPENSEARCH=/opt/opensearch >> "$GITHUB_ENV"
