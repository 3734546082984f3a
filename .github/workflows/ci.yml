# Runs .ci/run for every change. For a version tag it also builds the installers, as artifacts of the run.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: golang:1.26-bookworm
      options: --privileged --init --shm-size=2g # the sandboxes of bubblewrap and Chromium create namespaces
    env:
      GOTOOLCHAIN: auto
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run

  windows-and-linux:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container: golang:1.26-bookworm
    env:
      GOTOOLCHAIN: auto
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: make package
      - uses: actions/upload-artifact@v4
        with:
          name: windows-and-linux
          path: dist/
          if-no-files-found: error

  android:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04 # includes the Android SDK, the NDK and a JDK
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the version code is the number of commits
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
      # Without the secrets the build fails. An APK with a temporary key could never be updated.
      - name: make android
        env:
          KEYSTORE_BASE64: ${{ secrets.ANDROID_KEYSTORE_BASE64 }}
          ANDROID_KEYSTORE: ${{ runner.temp }}/key.p12
          ANDROID_KEYSTORE_PASSWORD: ${{ secrets.ANDROID_KEYSTORE_PASSWORD }}
        run: |
          printf %s "$KEYSTORE_BASE64" | base64 --decode >"$ANDROID_KEYSTORE"
          make android
      - uses: actions/upload-artifact@v4
        with:
          name: android
          path: dist/phonghop-android.apk
          if-no-files-found: error

  macos:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: macos-15
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # for packaging/version.sh
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
      - run: packaging/macos/client.sh "$(packaging/version.sh)" dist/phonghop-macos.dmg
      - uses: actions/upload-artifact@v4
        with:
          name: macos
          path: dist/phonghop-macos.dmg
          if-no-files-found: error
