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
      release: ${{ steps.ask.outputs.release }}
    steps:
      - id: ask
        name: Ask GitHub for the site's address and the latest release
        run: |
          if ! site="$(gh api "repos/$GH_REPO/pages" --jq .html_url)"; then
            echo "::error::Choose GitHub Actions under Settings → Pages → Source, and run this workflow again."
            exit 1
          fi
          release="$(gh release list --exclude-drafts --exclude-pre-releases --json tagName --jq '[.[].tagName | select(startswith("v"))][0] // ""')"
          printf 'site=%s\nrelease=%s\n' "$site" "$release" >> "$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}

  build:
    needs: address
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
          NETSPLIT_RELEASE: ${{ needs.address.outputs.release }}
          NETSPLIT_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: dist
          if-no-files-found: error

  deploy:
    needs: build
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
          tags="$(gh release list --exclude-drafts --limit 1000 --json tagName --jq '.[].tagName | select(startswith("v"))')"
          for tag in $tags; do
            gh release download "$tag" --pattern netsplit-site.tar.gz --clobber
            mkdir "site/$tag"
            tar xzf netsplit-site.tar.gz -C "site/$tag"
          done
        env:
          GH_TOKEN: ${{ github.token }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: deploy
        uses: actions/deploy-pages@v5
