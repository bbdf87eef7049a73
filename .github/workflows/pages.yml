name: pages

# Puts the kata and its slides on the web. In a fork, enable the workflows in the Actions tab first. Then choose
# Settings, Pages, Source: GitHub Actions, and push, or start this workflow by hand.
on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

concurrency:
  group: pages
  cancel-in-progress: true

jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm run slides -- --build
      # The exercises come first, and the slides are in a folder of their own.
      - run: mkdir site && mv .kata/slides site/slides && mv site/slides/catch.html site/slides/outages.html site/slides/playground.html site/slides/playground-types.js site/ && cp site/playground.html site/index.html
      - uses: actions/configure-pages@v6
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: publish
        uses: actions/deploy-pages@v5
