# A tag such as v1.2.3 publishes a release, if the tests pass. CONTRIBUTING.md, "Make a release", describes the optional settings.
name: release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
permissions:
  contents: read
jobs:
  tests:
    uses: ./.github/workflows/test.yml
  packages:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 120
    steps:
      - name: Install git, because the packages get the time of the commit
        run: |
          apt-get update
          apt-get install -y --no-install-recommends git ca-certificates
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Check the tag against the version and the changelog
        run: release/notes "$GITHUB_REF_NAME"
      - run: DOWNLOADS="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/download/$GITHUB_REF_NAME" ./dev release
      - uses: actions/upload-artifact@v6
        with:
          name: packages
          path: build/packages
          if-no-files-found: error
  publish:
    needs: [tests, packages]
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v6
      - uses: actions/download-artifact@v7
        with:
          name: packages
          path: build/packages
      - name: Install an emulator, because the image for arm64 installs packages
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends qemu-user-static
      - run: release/images build/packages
        env:
          IMAGE: ${{ vars.IMAGE }}
          REGISTRY_USER: ${{ vars.REGISTRY_USER || github.actor }}
          # The job's token can write to the repository, so it goes to a registry only on request.
          REGISTRY_PASSWORD: ${{ vars.REGISTRY_IS_GITHUB == 'true' && github.token || secrets.REGISTRY_PASSWORD }}
      - run: release/publish "$GITHUB_REF_NAME" build/packages
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
