# What `make lint` checks. A finding is mended, not excused: an exclusion below
# says why it is none.
version: "2"

run:
  timeout: 70m # where it runs behind everything else

linters:
  default: none
  enable:
    - bodyclose
    - copyloopvar
    - depguard
    - durationcheck
    - errcheck
    - errorlint
    - forbidigo
    - funlen
    - gochecknoinits
    - gocyclo
    - gosec
    - govet
    - ineffassign
    - makezero
    - misspell
    - nilerr
    - noctx
    - nolintlint
    - revive
    - rowserrcheck
    - staticcheck
    - unconvert
    - unparam
    - unused
    - usetesting
    - wastedassign

  settings:
    depguard:
      rules:
        # The domain: the same on both ends, whole in its arguments. It has no
        # clock, no randomness, and reaches neither files nor the network.
        pure:
          list-mode: lax
          files:
            - "**/shared/meeting/*.go"
            - "**/shared/desk/*.go"
            - "**/shared/finding/*.go"
            - "**/shared/floor/*.go"
            - "**/shared/ink/*.go"
            - "**/shared/notes/*.go"
            - "**/shared/poll/*.go"
            - "**/shared/workday/*.go"
            - "**/shared/protocol/*.go"
            - "**/shared/replica/*.go"
            - "**/shared/roster/*.go"
            - "**/shared/task/*.go"
            - "**/shared/text/*.go"
            - "!$test"
          deny:
            - { pkg: os, desc: the domain has no files }
            - { pkg: io, desc: the domain has no files }
            - { pkg: net, desc: the domain has no network }
            - { pkg: syscall, desc: the domain knows no operating system }
            - { pkg: log, desc: the domain tells by its results }
            - { pkg: math/rand, desc: the domain has no randomness }
            - { pkg: crypto/rand, desc: the domain has no randomness }
            - { pkg: database, desc: the domain has no store }
            - { pkg: unsafe, desc: nothing here is worth it }
            - { pkg: sync, desc: the domain is called by one at a time }
            - { pkg: github.com, desc: the domain needs the standard library alone }
            - { pkg: modernc.org, desc: the domain has no store }
            - { pkg: fyne.io, desc: the domain has no screens }
            - { pkg: golang.org/x/net, desc: the domain has no network }
            - { pkg: golang.org/x/sys, desc: the domain knows no operating system }
        # What both ends share knows neither of them.
        shared:
          files: ["**/shared/**"]
          deny:
            - { pkg: phonghop/server, desc: shared packages know neither end }
            - { pkg: phonghop/client, desc: shared packages know neither end }
            - { pkg: fyne.io, desc: screens are the client's }
        client:
          files: ["**/client/**", "!$test"]
          deny:
            - { pkg: phonghop/server, desc: the client reaches the server over the network only }
        client-tests:
          files: ["**/client/**/*_test.go"]
          deny:
            - { pkg: phonghop/server/internal, desc: tests of the client start a whole server by servertest }
        server:
          files: ["**/server/**"]
          deny:
            - { pkg: phonghop/client, desc: the server knows no client }
            - { pkg: fyne.io, desc: the server has no screens }
        # What a person means is decided without a screen.
        no-screen:
          files:
            - "**/client/internal/device/**/*.go"
            - "**/client/internal/agenda/**/*.go"
            - "**/client/internal/reading/*.go"
            - "**/client/internal/writing/*.go"
            - "**/client/internal/voting/*.go"
            - "**/client/internal/running/*.go"
            - "**/client/internal/attending/*.go"
            - "**/client/internal/noting/*.go"
            - "**/client/internal/concluding/*.go"
            - "**/client/internal/calling/*.go"
            - "**/client/internal/speaking/*.go"
            - "**/client/internal/preparing/*.go"
            - "**/client/internal/controller/*.go"
            - "**/client/internal/session/*.go"
            - "**/client/internal/cache/*.go"
          deny:
            - { pkg: fyne.io, desc: only the screens know Fyne }
            - { pkg: phonghop/client/internal/ui, desc: "the screens call the rooms, never the other way" }
        # A library that could be exchanged is known to one package.
        one-store:
          files: ["$all", "!**/server/internal/sqlite/**/*.go", "!**/server/internal/sqlite/*.go"]
          deny:
            - { pkg: modernc.org, desc: SQL is for server/internal/sqlite }
            - { pkg: database/sql, desc: SQL is for server/internal/sqlite }
        one-postgres:
          files: ["$all", "!**/server/internal/postgres/**/*.go", "!**/server/internal/postgres/*.go"]
          deny:
            - { pkg: github.com/jackc, desc: PostgreSQL is for server/internal/postgres }
        one-bucket:
          files: ["$all", "!**/server/internal/blob/s3/*.go"]
          deny:
            - { pkg: github.com/minio/minio-go, desc: S3 is for server/internal/blob/s3 }
        one-renderer:
          files: ["$all", "!**/server/internal/pdf/*.go"]
          deny:
            - { pkg: github.com/klippa-app/go-pdfium, desc: pdfium is for server/internal/pdf }
            - { pkg: github.com/tetratelabs/wazero, desc: pdfium is for server/internal/pdf }
        one-annotator:
          files: ["$all", "!**/server/internal/export/*.go", "!**/server/internal/signature/**/*.go", "!**/server/internal/signature/*.go",
            "!**/packaging/stock/*.go"] # which cuts a paper short for tests
          deny:
            - { pkg: github.com/pdfcpu/pdfcpu, desc: pdfcpu is for server/internal/export and signature }
        one-discovery:
          files: ["$all", "!**/shared/discovery/*.go", "!**/server/internal/pki/acme_test.go"] # whose authority looks names up
          deny:
            - { pkg: github.com/grandcat/zeroconf, desc: zeroconf is for shared/discovery }
            - { pkg: github.com/miekg/dns, desc: zeroconf is for shared/discovery }
        not-any-more:
          files: ["$all"]
          deny:
            - { pkg: io/ioutil, desc: "use io and os" }
            - { pkg: github.com/pkg/errors, desc: "use errors and %w" }
            - { pkg: math/rand$, desc: use math/rand/v2 }
    errcheck:
      exclude-functions:
        # Nothing can be done about these, and nothing is lost by them.
        - (io.Closer).Close
        - (*os.File).Close
        - (net.Conn).Close
        - (net.Listener).Close
        - (io.ReadCloser).Close
        - (*database/sql.Rows).Close
        - (*database/sql.Stmt).Close
        - (*database/sql.Tx).Rollback
        - os.Remove
        - os.RemoveAll
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^time\.(Now|Since|Until|Sleep|After|AfterFunc|NewTimer|NewTicker|Tick)$
          msg: time comes in as data
    funlen:
      lines: 60
      statements: 50
      ignore-comments: true
    gocyclo:
      min-complexity: 20
    gosec:
      excludes:
        - G104 # errcheck tells these
        - G115 # sizes are bounded where they come in; the linter does not see it
        - G704 # whom to call is said by the program's user
        - G122 # the folders walked belong to the program alone
        - G304 # the files' names are made by the program or given by its user
    govet:
      enable: [nilness, unusedwrite, copylocks, waitgroup]
    nolintlint:
      require-explanation: true
      require-specific: true
      allow-unused: true # some findings are told on one system only
    revive:
      rules:
        - { name: blank-imports }
        - { name: context-as-argument, arguments: [{ allowTypesBefore: "*testing.T,*testing.B,testing.TB,*rapid.T" }] }
        - { name: dot-imports }
        - { name: error-naming }
        - { name: error-return }
        - { name: error-strings }
        - { name: errorf }
        - { name: exported, arguments: [disableStutteringCheck] }
        - { name: increment-decrement }
        - { name: indent-error-flow }
        - { name: package-comments }
        - { name: range }
        - { name: receiver-naming }
        - { name: superfluous-else }
        - { name: unreachable-code }
        - { name: var-declaration }
    staticcheck:
      checks: [all, -ST1000, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022, -QF1001, -QF1008]

    usetesting:
      os-mkdir-temp: false # property tests need one for each run

  exclusions:
    generated: strict
    rules:
      # Tests build whole scenes, and do with files and processes what a
      # program must not.
      - path: _test\.go
        linters: [funlen, gocyclo, gosec, noctx, unparam, errcheck, durationcheck]
      # A table of bodies with their kinds: one line says it all.
      - path: shared/(meeting|ink|poll|task)/
        linters: [revive]
        text: exported method \w+\.Kind
      # Chapters of a paper, in one piece as they are read.
      - path: assets/(demo|paper)/
        linters: [funlen]
      - path: (^|/)storetest/
        linters: [funlen, gocyclo]
      # Only the domain is without a clock.
      - path-except: (^|/)shared/(meeting|ink|notes|poll|protocol|replica|roster|task|text)/[^/]*\.go$
        linters: [forbidigo]
      - path: _test\.go
        linters: [forbidigo]

formatters:
  enable: [gofmt, goimports]
  settings:
    goimports:
      local-prefixes: [phonghop]

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
