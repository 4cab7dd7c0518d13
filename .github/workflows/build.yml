# Runs the README's two commands. If they pass, it publishes the book from main, and attaches the jars to a tag.
# See "Releases" in CONTRIBUTING.md.
name: build

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        jdk: [17, 25]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.jdk }}
      - if: runner.os != 'Windows'
        run: ./lab demo
      - if: runner.os == 'Windows'
        run: lab demo
        shell: cmd
      - run: mvn -B -ntp verify

  site:
    if: github.ref == 'refs/heads/main'
    needs: readme
    runs-on: ubuntu-latest
    timeout-minutes: 20
    concurrency: pages
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - run: mvn -B -ntp -Dlab.jars -pl book -am package
      - uses: actions/upload-pages-artifact@v4
        with:
          path: book/target/site
      - id: pages
        uses: actions/deploy-pages@v4

  jars:
    if: github.ref_type == 'tag'
    needs: readme
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - run: mvn -B -ntp -Dlab.jars -pl mini-broker/junit -am package
      - run: >-
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md."
          mini-broker/target/mini-broker.jar mini-broker/junit/target/mini-broker-junit-*-SNAPSHOT.jar
        env:
          GH_TOKEN: ${{ github.token }}
