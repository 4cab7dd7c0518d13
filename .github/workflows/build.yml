# Runs the README's two commands on each system. On Linux, it adds the long command, and for a tag the tests for a release.
# If they pass on Linux, it publishes the book with the manuals and the Javadoc from main, and attaches the jars, the PDFs
# and the archive for classes to a tag.
# The jars' version has no -SNAPSHOT: the tag vN gets mini-broker-N.jar, mini-broker-junit-N.jar and the offline archive.
# It is off unless the repository variable RUN_WORKFLOW is true, because readers push this file to their own repositories.
# A pull request from a fork gets no variables, so its tests run if the repository it goes to has the topic run-workflow.
# Add that topic under "About", on the repository's front page.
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
  linux:
    if: vars.RUN_WORKFLOW == 'true' || contains(github.event.pull_request.base.repo.topics, 'run-workflow')
    strategy:
      fail-fast: false
      matrix:
        goals:
          - verify
          - verify ${{ github.ref_type == 'tag' && '-Prelease-tests' || '-Plong' }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      # The image's Chromium is only unpacked, so AppArmor denies it a sandbox. Without it, the tests use Google Chrome.
      - run: sudo rm -f /usr/bin/chromium /usr/bin/chromium-browser
      # For the sandbox of `lab grade`, which `mvn verify` doesn't test. Ubuntu's AppArmor would deny it a network of its own.
      - if: matrix.goals != 'verify'
        run: sudo apt-get update -q && sudo apt-get install -qy bubblewrap && sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: ./lab demo
      - run: mvn -B -ntp ${{ matrix.goals }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ github.job }}-${{ strategy.job-index }}
          path: |
            **/target/*-reports
            **/target/stories
            target/lab/*.log

  macos-and-windows:
    if: vars.RUN_WORKFLOW == 'true' || contains(github.event.pull_request.base.repo.topics, 'run-workflow')
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
        jdk: [25]
        # Homebrew's Maven brings the newest JDK. Raise this number with each release of Java, and then those in
        # DoctorCommand.java and README.md.
        include:
          - {os: macos-latest, jdk: 27}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
        with:
          jdk: ${{ matrix.jdk }}
      # On Windows, the default shell is PowerShell 7.
      - run: ./lab demo
      # With the quick tests of the tools, which on Linux are part of the long command.
      - run: mvn -B -ntp verify "-Dskip.lab=false" "-Dskip.brokers.tools=false" "-Dskip.book=false"
      # These depend on the system: watching files, pausing a process, and a lab from its starter to its moment.
      - run: mvn -B -ntp -pl labs/tools/lab-proofs -am verify "-Dtest=RecommendedCourseCheck"
      - run: mvn -B -ntp -pl labs/tools/broker-checks -am verify "-Dtest=brokerfromscratch/checks/PauseCheck"
      - run: ./lab author verify 02
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ github.job }}-${{ strategy.job-index }}
          path: |
            **/target/*-reports
            **/target/stories
            target/lab/*.log

  # The manuals' Docker commands, on the real base images. See "What is tested" in mini-broker/deploy/README.md.
  docker:
    if: vars.RUN_WORKFLOW == 'true' || contains(github.event.pull_request.base.repo.topics, 'run-workflow')
    runs-on: ubuntu-latest
    timeout-minutes: 45
    defaults:
      run:
        shell: bash -euo pipefail {0}
    env:
      COMPOSE_FILE: mini-broker/deploy/compose.yaml
      COMPOSE_PROFILES: registry
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - name: Build the jars, and download Kafka's tools
        run: |
          ./lab kafka --yes topics --version
          mvn -B -ntp -Dlab.jars -pl mini-broker/junit -am install
          mvn -B -ntp -f labs/31-38-own-broker -DskipTests package
          mvn -B -ntp -f labs/take-it-to-work -DskipTests package
      - name: Build the images
        run: |
          docker build -t mini-broker -f mini-broker/deploy/Dockerfile mini-broker
          docker build -t my-broker:1 -f labs/31-38-own-broker/deploy/Dockerfile labs/31-38-own-broker
          docker build -t my-clients:1 -f labs/31-38-own-broker/deploy/clients/Dockerfile .
          docker build -t shipping:1 labs/take-it-to-work
      - name: Start Compose, write a record through its REST proxy, and read it from a broker
        run: |
          docker compose up --build --wait --wait-timeout 300
          ./lab kafka topics --bootstrap-server 127.0.0.1:19092 --create --topic doors
          curl --fail-with-body --retry 5 --retry-all-errors http://127.0.0.1:8082/topics/doors \
            -H 'Content-Type: application/vnd.kafka.json.v2+json' -d '{"records": [{"value": "c7 is open"}]}'
          ./lab kafka console-consumer --bootstrap-server 127.0.0.1:29092 --topic doors --from-beginning \
            --max-messages 1 --timeout-ms 60000 | grep -F 'c7 is open'
      - if: failure()
        run: docker compose logs
      - run: docker compose down --volumes
      - run: mvn -B -ntp -f labs/take-it-to-work test -Ptestcontainers

  site:
    if: vars.RUN_WORKFLOW == 'true' && github.ref == 'refs/heads/main'
    needs: linux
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
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - run: mvn -B -ntp -Pplayground -Djavadoc -Dlab.jars -pl book -am package
      - uses: actions/upload-pages-artifact@v5
        with:
          path: book/target/site
      - id: pages
        uses: actions/deploy-pages@v5

  release:
    if: vars.RUN_WORKFLOW == 'true' && github.ref_type == 'tag'
    needs: linux
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - name: Remove SNAPSHOT from the version, which must be that of the tag
        shell: bash
        run: |
          version=${GITHUB_REF_NAME#v}
          git grep -lzF "$version-SNAPSHOT" | xargs -0 sed -i "s/\b$version-SNAPSHOT/$version/g"
          grep -qF "<version>$version</version>" pom.xml
      - run: mvn -B -ntp -Dlab.jars -pl mini-broker/junit -am package
      - run: cp mini-broker/target/mini-broker.jar "mini-broker-${GITHUB_REF_NAME#v}.jar"
      - run: ./lab author archive "broker-from-scratch-${GITHUB_REF_NAME#v}-offline.zip"
      - run: ./lab book --all --no-serve
      - run: >-
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md."
          "mini-broker-${GITHUB_REF_NAME#v}.jar" "mini-broker/junit/target/mini-broker-junit-${GITHUB_REF_NAME#v}.jar"
          "broker-from-scratch-${GITHUB_REF_NAME#v}-offline.zip" book/target/broker-from-scratch.pdf book/target/small-broker.pdf
        env:
          GH_TOKEN: ${{ github.token }}
