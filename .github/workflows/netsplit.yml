# Tests every change, and `main` thoroughly once a week.
# `main` is published as the website (Settings → Pages → Source: GitHub Actions); a tag `v1.2.3` becomes a release
# with the npm package and the zip archive.
name: Netsplit
on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 2 * * 1"

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # Debian has Firefox and WebKit for the tours; Ubuntu has Firefox as a snap only. The version must match rust-toolchain.toml.
    container: rust:1.95.0-trixie
    timeout-minutes: ${{ github.event_name == 'schedule' && 300 || 120 }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - uses: Swatinem/rust-cache@6323deb102c322ba6fcbdcafc7e3dddab59af2b6 # v2.9.2
        with:
          # The tools that xtask installs, so a new version of one needs a new cache.
          cache-directories: /usr/local/cargo/netsplit-tools
          key: ${{ hashFiles('xtask/src/tools.rs') }}
          # This folder holds only the image's own rustup.
          cache-bin: false
      - run: cargo xtask test ${{ github.event_name == 'schedule' && '--thorough' || '--full' }}
        env:
          # Firefox refuses to start as root if another user owns HOME.
          HOME: /root
      - run: cargo xtask package
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: target/packages/netsplit-*
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  page:
    needs: test
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5

  release:
    needs: test
    if: startsWith(github.ref, 'refs/tags/v')
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
      - run: gh release create "$GITHUB_REF_NAME" netsplit-* --generate-notes
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
