# Publishes `main` as the website, with each release in a folder of its own. It needs one setting:
# Settings → Pages → Source: GitHub Actions. The tests are in netsplit.yml, and the site doesn't wait for them.
name: Site
on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency: site

env:
  GH_REPO: ${{ github.repository }}

jobs:
  address:
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: read
    outputs:
      site: ${{ steps.ask.outputs.site }}
      tags: ${{ steps.releases.outputs.tags }}
      latest: ${{ steps.releases.outputs.latest }}
    env:
      GH_TOKEN: ${{ github.token }}
    defaults:
      run:
        # Unlike the default, this also fails a step if the first command of a pipe fails.
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - id: ask
        name: Ask GitHub for the site's address
        # The first push comes before anybody can switch on Pages, so that isn't a failure.
        run: |
          if site="$(gh api "repos/$GH_REPO/pages" --jq .html_url 2> error.txt)"; then
            echo "site=$site" >> "$GITHUB_OUTPUT"
          elif grep --quiet 'HTTP 404' error.txt; then
            echo "::notice::To publish the site, choose GitHub Actions under Settings → Pages → Source, and run this workflow again."
          else
            cat error.txt
            exit 1
          fi
      - id: releases
        name: Choose the releases that the site serves
        run: gh api --paginate --slurp "repos/$GH_REPO/releases" | node xtask/scripts/releases.mjs >> "$GITHUB_OUTPUT"

  build:
    needs: address
    if: needs.address.outputs.site != ''
    runs-on: ubuntu-latest
    # Debian has Chromium as a package. The version must match rust-toolchain.toml.
    container: rust:1.100.1-trixie
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: Swatinem/rust-cache@d1527c8f67ef9af357290475d4af4b0fab8f12e0 # v2.9.3
        with:
          cache-directories: /usr/local/cargo/netsplit-tools
          key: ${{ hashFiles('xtask/src/tools.rs') }}
          cache-bin: false
      - run: cargo xtask site
        env:
          NETSPLIT_SITE: ${{ needs.address.outputs.site }}
          NETSPLIT_RELEASE: ${{ needs.address.outputs.latest }}
          NETSPLIT_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: dist
          if-no-files-found: error

  deploy:
    needs: [address, build]
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: site
      # A deployment replaces the whole website, so each one unpacks all the releases again.
      - name: Put each release in a folder of its own
        run: |
          for tag in $TAGS; do
            gh release download "$tag" --pattern netsplit-site.tar.gz --clobber
            mkdir "site/$tag"
            tar xzf netsplit-site.tar.gz -C "site/$tag"
          done
        env:
          TAGS: ${{ needs.address.outputs.tags }}
          GH_TOKEN: ${{ github.token }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: deploy
        uses: actions/deploy-pages@v5
