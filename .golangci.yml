# Configuration for `make lint`. Fix findings instead of excluding them.
# An exclusion must explain why the finding does not apply. Import rules and layout are checked in test/conventions.
version: "2"

run:
  timeout: 150m # allows for low-priority runs on a busy machine

linters:
  default: none
  enable:
    - bodyclose
    - copyloopvar
    - durationcheck
    - errcheck
    - errorlint
    - exhaustive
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
      - path: shared/domain/
        linters: [revive]
        text: exported method \w+\.Kind
      - path: (^|/)storetest/
        linters: [gocyclo]

formatters:
  enable: [gofmt, goimports]
  settings:
    goimports:
      local-prefixes: [phonghop]

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
