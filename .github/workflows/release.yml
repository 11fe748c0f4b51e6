# Builds the archive, the Debian package, the images and the charts of a tag, and attaches them to a draft release with their checksums.
# The draft is created only if the nightly shards pass at that tag.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  shards:
    uses: ./.github/workflows/ci.yml
    with:
      suite: nightly

  build:
    name: ${{ matrix.architecture }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    strategy:
      # An image holds the build machine's Java and C library.
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    container: buildpack-deps:bookworm
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: ./.github/actions/toolchain
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/release "${GITHUB_REF_NAME#v}"
      - uses: actions/upload-artifact@v4
        with:
          name: files-${{ matrix.architecture }}
          if-no-files-found: error
          # The other files are the same for each architecture.
          path: ${{ matrix.architecture == 'amd64' && 'target/release/*' || 'target/release/*-image-*' }}

  publish:
    needs: [build, shards]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: files-*
          merge-multiple: true
      - run: sha512sum --check ./*.sha512
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "$GITHUB_REF_NAME" --notes "See CHANGELOG.md." ./*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
