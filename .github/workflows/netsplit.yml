# Tests every change, and `main` thoroughly once a week.
# A tag `v1.2.3` becomes a release on GitHub, a package on npm and the folder `v1.2.3` of the website, which site.yml
# publishes (docs/contributing/releasing.md).
name: Netsplit
on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: "17 2 * * 1"

permissions:
  contents: read

jobs:
  address:
    runs-on: ubuntu-latest
    permissions:
      pages: read
    outputs:
      site: ${{ steps.ask.outputs.site }}
    steps:
      - id: ask
        name: Ask GitHub for the site's address, which is empty if there is no site
        run: |
          site="$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url)" || site=""
          echo "site=$site" >> "$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}

  test:
    needs: address
    runs-on: ubuntu-latest
    # Debian has Firefox and WebKit for the tours; Ubuntu has Firefox as a snap only. The version must match rust-toolchain.toml.
    container: rust:1.100.1-trixie
    timeout-minutes: ${{ github.event_name == 'schedule' && 300 || 120 }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-go@v7
        with:
          go-version: "1.26"
          cache: false
      - uses: Swatinem/rust-cache@d1527c8f67ef9af357290475d4af4b0fab8f12e0 # v2.9.3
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
        env:
          NETSPLIT_SITE: ${{ needs.address.outputs.site }}
          NETSPLIT_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      - run: tar czf target/packages/netsplit-site.tar.gz -C dist .
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: target/packages/netsplit-*
          if-no-files-found: error

  extras:
    # The weekly run of `test` includes these tests.
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    container: rust:1.100.1-trixie
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-go@v7
        with:
          go-version: "1.26"
          cache: false
      - uses: Swatinem/rust-cache@d1527c8f67ef9af357290475d4af4b0fab8f12e0 # v2.9.3
        with:
          cache-directories: /usr/local/cargo/netsplit-tools
          key: ${{ hashFiles('xtask/src/tools.rs') }}
          cache-bin: false
      - run: cargo xtask test --extras

  # A release doesn't wait for this job, because its packages are built elsewhere.
  readme:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-latest, windows-latest]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install
      - name: Run `cargo xtask serve`, with and without `--release`
        # The runner ends both servers when the job is over.
        run: |
          serve() {
            cargo xtask serve --port "$@" &
            until curl --silent --output "$RUNNER_TEMP/$1.html" "http://127.0.0.1:$1/"; do
              kill -0 $!
              sleep 5
            done
            grep --quiet netsplit-web "$RUNNER_TEMP/$1.html"
          }
          serve 8080
          serve 8081 --release
      - run: cargo xtask test

  crates:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install
      - uses: Swatinem/rust-cache@d1527c8f67ef9af357290475d4af4b0fab8f12e0 # v2.9.3
      - run: cargo install --locked cargo-deny@0.22.3
      - run: cargo deny --locked --workspace check
      - run: cargo publish --locked --workspace --dry-run

  binaries:
    needs: address
    # The weekly run finds a broken build before a release does.
    if: github.ref_type == 'tag' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        include:
          # Not the latest, because a binary needs a glibc at least as new as the one that it was built with.
          - { runner: ubuntu-24.04, platform: linux-x86_64 }
          - { runner: macos-latest, platform: macos-arm64 }
          - { runner: windows-latest, platform: windows-x86_64 }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install
      - run: cargo install --locked --features extras --path . --root target/installed
        env:
          NETSPLIT_SITE: ${{ needs.address.outputs.site }}
      - name: Run a lab and a playground program, and draw a GIF
        run: |
          target/installed/bin/netsplit run raft --seed 42 --until 10s
          target/installed/bin/netsplit run static/playground/examples/ping.js
          target/installed/bin/netsplit render raft -o target/raft.gif
      - name: Make the archive
        run: |
          name="netsplit-cli-$(target/installed/bin/netsplit --version | cut -d ' ' -f 2)-${{ matrix.platform }}"
          mkdir "target/$name"
          cp target/installed/bin/* LICENSE-* static/playground/licences.txt static/font/OFL.txt "target/$name"
          cd target
          if [ "$RUNNER_OS" = Windows ]; then 7z a "../$name.zip" "$name"; else tar czf "../$name.tar.gz" "$name"; fi
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.platform }}
          path: netsplit-cli-*
          if-no-files-found: error

  release:
    needs: [test, extras, crates, binaries]
    if: startsWith(github.ref, 'refs/tags/v')
    runs-on: ubuntu-latest
    permissions:
      actions: write
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          pattern: packages*
          merge-multiple: true
      - name: Check that the packages and the changelog have the tag's version
        run: |
          version="${GITHUB_REF_NAME#v}"
          test -f "netsplit-$version.tgz"
          awk -v version="$version" '/^## / { found = $2 == version; next } found' docs/CHANGELOG.md > notes.md
          test -s notes.md
      - run: sha256sum netsplit-* > SHA256SUMS
      - name: Create the release, and have the website deployed with it
        # GitHub Pages accepts deployments only from `main`.
        run: |
          case "$GITHUB_REF_NAME" in *-*) prerelease=true ;; *) prerelease=false ;; esac
          gh release create "$GITHUB_REF_NAME" netsplit-* SHA256SUMS --notes-file notes.md --prerelease="$prerelease"
          gh workflow run site.yml --ref main
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}

  npm:
    needs: release
    # npm must already have the package, and trust this workflow. A fork has neither.
    if: vars.PUBLISH_TO_NPM == 'true'
    runs-on: ubuntu-latest
    permissions:
      id-token: write
    steps:
      - uses: actions/setup-node@v7
        with:
          # Trusted publishing needs the npm that comes with this version.
          node-version: 26
          registry-url: https://registry.npmjs.org
      - uses: actions/download-artifact@v8
        with:
          name: packages
      - name: Publish the package, as `next` if its version is a pre-release
        run: |
          version="${GITHUB_REF_NAME#v}"
          case "$version" in *-*) tag=next ;; *) tag=latest ;; esac
          npm publish "./netsplit-$version.tgz" --tag "$tag" --access public
