# Configuration for `make lint`. Fix findings instead of excluding them.
# An exclusion must explain why the finding does not apply.
version: "2"

run:
  timeout: 70m # allows for low-priority runs on a busy machine

linters:
  default: none
  enable:
    - bodyclose
    - copyloopvar
    - depguard
    - durationcheck
    - errcheck
    - errorlint
    - exhaustive
    - forbidigo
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
        # Domain packages are pure and shared by client and server: no clock,
        # randomness, file access or network access.
        pure:
          list-mode: lax
          files:
            - "**/shared/domain/meeting/*.go"
            - "**/shared/domain/secretariat/*.go"
            - "**/shared/domain/search/*.go"
            - "**/shared/domain/official/*.go"
            - "**/shared/domain/floor/*.go"
            - "**/shared/domain/ink/*.go"
            - "**/shared/domain/notes/*.go"
            - "**/shared/domain/poll/*.go"
            - "**/shared/domain/workday/*.go"
            - "**/shared/protocol/*.go"
            - "**/client/replica/*.go"
            - "**/shared/domain/roster/*.go"
            - "**/shared/domain/org/*.go"
            - "**/shared/domain/security/*.go"
            - "**/shared/domain/task/*.go"
            - "**/shared/text/*.go"
            - "!$test"
          allow: [net/url] # only encodes and parses
          deny:
            - { pkg: os, desc: domain packages must not do I/O }
            - { pkg: io, desc: domain packages must not do I/O }
            - { pkg: net, desc: domain packages must not use the network }
            - { pkg: syscall, desc: domain packages must not make system calls }
            - { pkg: log, desc: domain packages must return results instead of logging }
            - { pkg: math/rand, desc: domain packages must be deterministic }
            - { pkg: crypto/rand, desc: domain packages must be deterministic }
            - { pkg: database, desc: domain packages must not use a database }
            - { pkg: unsafe, desc: domain packages must not use unsafe }
            - { pkg: sync, desc: callers serialize access to domain packages }
            - { pkg: github.com, desc: domain packages must not use third-party libraries }
            - { pkg: modernc.org, desc: domain packages must not use a database }
            - { pkg: fyne.io, desc: domain packages must not contain UI code }
            - { pkg: golang.org/x/net, desc: domain packages must not use the network }
            - { pkg: golang.org/x/sys, desc: domain packages must not make system calls }
        # Shared packages depend on neither the client nor the server.
        shared:
          files: ["**/shared/**"]
          deny:
            - { pkg: phonghop/server, desc: shared packages must not import the server }
            - { pkg: phonghop/client, desc: shared packages must not import the client }
            - { pkg: fyne.io, desc: UI code belongs in the client }
        client:
          files: ["**/client/**", "!$test"]
          deny:
            - { pkg: phonghop/server, desc: the client reaches the server over the network only }
        client-tests:
          files: ["**/client/**/*_test.go"]
          deny:
            - { pkg: phonghop/server/internal, desc: client tests must start a server through servertest }
        server:
          files: ["**/server/**"]
          deny:
            - { pkg: phonghop/client, desc: the server must not import the client }
            - { pkg: fyne.io, desc: the server must not contain UI code }
        # Client logic is independent of the UI.
        no-screen:
          files:
            - "**/client/internal/core/device/**/*.go"
            - "**/client/internal/feature/meeting/agenda/**/*.go"
            - "**/client/internal/feature/reader/*.go"
            - "**/client/internal/feature/reader/annotations/*.go"
            - "**/client/internal/feature/sitting/votes/*.go"
            - "**/client/internal/feature/sitting/chair/*.go"
            - "**/client/internal/feature/sitting/rollcall/*.go"
            - "**/client/internal/feature/sitting/minutes/*.go"
            - "**/client/internal/feature/sitting/conclusions/*.go"
            - "**/client/internal/feature/sitting/requests/*.go"
            - "**/client/internal/feature/official/signing/*.go"
            - "**/client/internal/feature/sitting/speakers/*.go"
            - "**/client/internal/feature/admin/*.go"
            - "**/client/internal/controller/*.go"
            - "**/client/internal/core/session/*.go"
            - "**/client/internal/core/cache/*.go"
          deny:
            - { pkg: fyne.io, desc: only UI packages may import Fyne }
            - { pkg: phonghop/client/internal/ui, desc: "feature packages must not import UI packages" }
        # Each replaceable library is confined to the package that wraps it.
        one-store:
          files: ["$all", "!**/server/internal/store/sqlite/**/*.go", "!**/server/internal/store/sqlite/*.go"]
          deny:
            - { pkg: modernc.org, desc: use SQL only in server/internal/store/sqlite }
            - { pkg: database/sql, desc: use SQL only in server/internal/store/sqlite }
        one-postgres:
          files: ["$all", "!**/server/internal/store/postgres/**/*.go", "!**/server/internal/store/postgres/*.go"]
          deny:
            - { pkg: github.com/jackc, desc: use PostgreSQL only in server/internal/store/postgres }
        one-bucket:
          files: ["$all", "!**/server/internal/store/blob/s3/*.go"]
          deny:
            - { pkg: github.com/minio/minio-go, desc: use S3 only in server/internal/store/blob/s3 }
        one-renderer:
          files: ["$all", "!**/server/internal/files/pdf/*.go"]
          deny:
            - { pkg: github.com/klippa-app/go-pdfium, desc: use pdfium only in server/internal/files/pdf }
            - { pkg: github.com/tetratelabs/wazero, desc: use pdfium only in server/internal/files/pdf }
        one-annotator:
          files: ["$all", "!**/server/internal/files/annotate/*.go", "!**/server/internal/files/signature/**/*.go", "!**/server/internal/files/signature/*.go",
            "!**/server/internal/official/pades/*.go", "!**/server/internal/files/pdffont/*.go", "!**/server/internal/files/pdfjoin/*.go",
            "!**/test/fixtures/*.go"] # shortens a PDF for tests
          deny:
            - { pkg: github.com/pdfcpu/pdfcpu, desc: "use pdfcpu only in server/internal/files/document/{annotate,signature,pades,pdffont,pdfjoin}" }
        one-discovery:
          files: ["$all", "!**/shared/discovery/*.go", "!**/server/internal/auth/pki/acme_test.go"] # the test CA needs a DNS server
          deny:
            - { pkg: github.com/grandcat/zeroconf, desc: use mDNS and DNS libraries only in shared/discovery }
            - { pkg: github.com/miekg/dns, desc: use mDNS and DNS libraries only in shared/discovery }
        not-any-more:
          files: ["$all"]
          deny:
            - { pkg: io/ioutil, desc: "use io and os" }
            - { pkg: github.com/pkg/errors, desc: "use errors and %w" }
            - { pkg: math/rand$, desc: use math/rand/v2 }
    errcheck:
      exclude-functions:
        # These errors cannot be handled, and ignoring them loses no data.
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
    exhaustive:
      # Only switches marked //exhaustive:enforce are checked. Mark every switch
      # over poll.Method or poll.Mode.
      explicit-exhaustive: true
      default-signifies-exhaustive: false
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^time\.(Now|Since|Until|Sleep|After|AfterFunc|NewTimer|NewTicker|Tick)$
          msg: pass the time in as a parameter
    gocyclo:
      min-complexity: 20
    gosec:
      excludes:
        - G104 # already reported by errcheck
        - G115 # sizes are validated on input, which the linter cannot see
        - G704 # the user configures the URLs
        - G122 # only the program writes to the directories it walks
        - G304 # file names come from the program or its user
    govet:
      enable: [nilness, unusedwrite, copylocks, waitgroup]
    nolintlint:
      require-explanation: true
      require-specific: true
      allow-unused: true # some findings occur on one platform only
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
      os-mkdir-temp: false # property tests need a new directory for each run

  exclusions:
    generated: strict
    rules:
      # Tests have long setups and use files and processes in ways that
      # production code must not.
      - path: _test\.go
        linters: [gocyclo, gosec, noctx, unparam, errcheck, durationcheck]
      # Endpoints are paths, even if their names mention a key or a secret.
      - path: shared/protocol/
        linters: [gosec]
        source: 'Endpoint\['
      # One-line Kind methods need no doc comments.
      - path: shared/domain/(meeting|ink|official|poll|task)/
        linters: [revive]
        text: exported method \w+\.Kind
      - path: (^|/)storetest/
        linters: [gocyclo]
      # A test fake: its methods only mirror the feature services, and the names of its samples describe them.
      - path: ui/uitest/screentest/
        linters: [revive]
        text: should have comment
      # The ban on reading the clock applies only to domain packages.
      - path-except: (^|/)shared/(domain/(meeting|ink|notes|official|poll|roster|task)|protocol|replica|text)/[^/]*\.go$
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
