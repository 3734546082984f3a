# phonghop: everything that is done with the sources. `make` lists it.

GO      ?= go
BIN     := bin
DIST    := dist
VERSION ?= $(shell git describe --tags --always --dirty 2>/dev/null || echo unknown)
LDFLAGS := -s -w -X main.version=$(VERSION)
BUILD   := $(GO) build -trimpath -ldflags '$(LDFLAGS)'
DEBIAN  := packaging/debian-packages.sh

# Where `make run` keeps the room and where it listens.
DATA    ?= ./data
LISTEN  ?= :8443

# How long each fuzz target runs, and how the tests and the benchmarks of packages are started.
FUZZTIME  ?= 10s
TESTFLAGS ?=
BENCH     ?= .
BENCHTIME ?= 1s

# What `make bench` and `make soak` are given (phonghop-load -help), and how long the latter takes.
LOAD ?=
SOAK ?= 1h

# What `make faults` is given: -for 10m, -clients 100, -seed 4711 (client/faults).
FAULTS ?=

# The cases that `make failover` runs: all, or names with commas (`make failover CASES=help` lists them).
CASES ?= all

# Tools are built once from the module proxy, at these versions.
TOOLS       := $(if $(XDG_CACHE_HOME),$(XDG_CACHE_HOME)/phonghop,$(CURDIR)/.cache)/bin
GOLANGCI    := $(TOOLS)/golangci-lint-v2.15.0
GOVULNCHECK := $(TOOLS)/govulncheck-v1.9.0
NFPM        := $(TOOLS)/nfpm-v2.48.0

# A copy of the vulnerability database, as a folder or an address; without one
# https://vuln.go.dev is asked.
VULNDB ?=

.DEFAULT_GOAL := help

.PHONY: help
help: ## list the targets
	@echo 'phonghop $(VERSION)'
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-13s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)
	@echo
	@echo 'Settings: DATA=$(DATA) LISTEN=$(LISTEN) FUZZTIME=$(FUZZTIME) BENCH=$(BENCH) BENCHTIME=$(BENCHTIME) SOAK=$(SOAK) VULNDB=$(VULNDB)'

.PHONY: demo
demo: ## a sample meeting in three windows; without a screen, a short meeting photographed into demo-pictures
	@packaging/demo.sh

.PHONY: run
run: server-program ## the server alone, on DATA and LISTEN
	$(BIN)/phonghop-server serve --data '$(DATA)' --listen '$(LISTEN)'

.PHONY: build
build: browser client-program ## the server with the client for browsers, and the client of this machine, into bin

.PHONY: server-program
server-program:
	CGO_ENABLED=0 $(BUILD) -o $(BIN)/phonghop-server ./server

.PHONY: browser
browser: ## the client for browsers, and the server that has it in it
	@GO='$(GO)' packaging/browser.sh '$(VERSION)'
	$(MAKE) server-program

.PHONY: browser-test
browser-test: browser ## the client in a real Chromium, by fingers and keys, and a short way in Firefox and WebKitGTK
	@$(DEBIAN) browser
	$(GO) test -count=1 -timeout 45m ./packaging/browsertest

# migrated_fynedo: the toolkit's test driver knows no main goroutine in the build of tablets, and must not look for one.
.PHONY: mobile-test
mobile-test: build-packages ## the client of tablets, in the toolkit's simulation on this machine
	$(GO) vet -tags mobile,migrated_fynedo ./client/...
	$(GO) build -tags mobile,migrated_fynedo -ldflags=-w -o /dev/null ./client
	$(GO) test -vet=off -tags mobile,migrated_fynedo -timeout 40m ./client ./client/internal/pointer ./client/internal/ui/...

.PHONY: client-program
client-program: build-packages
	GO='$(GO)' packaging/client.sh $(BIN)/phonghop -trimpath -ldflags '$(LDFLAGS)'

.PHONY: build-packages
build-packages:
	@$(DEBIAN) build

# Real browsers and real windows need twenty minutes, and programs that a machine may not have.
SLOW   := -e /packaging/browsertest -e /packaging/windowtest
TESTED  = $$($(GO) list ./... | grep -v $(SLOW))
UNTRIED = @echo 'Not tried here: real browsers (make browser-test) and real windows (make window-test).'

.PHONY: test
test: build-packages ## all tests, but for real browsers and windows
	$(GO) test -timeout 30m $(TESTFLAGS) $(TESTED)
	$(UNTRIED)

# What others wrote and what only computes is not watched: drawing letters, compiling pdfium and SQLite's C take up to fifty times as long
# otherwise. Whatever calls them is. Nothing here may use sync.Map, sync.OnceValue or atomic.Pointer: the linker takes one copy of such code for
# the whole program, and an unwatched one has the detector report races everywhere.
WAZEVO    := github.com/tetratelabs/wazero/internal/engine/wazevo
UNWATCHED := $(WAZEVO)/backend/... $(WAZEVO)/frontend $(WAZEVO)/ssa modernc.org/sqlite/lib golang.org/x/image/... \
	github.com/go-text/typesetting/... github.com/srwiley/... compress/... image/... codeberg.org/go-pdf/fpdf golang.org/x/crypto/argon2

.PHONY: race
race: build-packages ## the same with the race detector, but for packages that have one goroutine
	$(GO) test -race $(UNWATCHED:%='-gcflags=%=-race=false') -gcflags=modernc.org/libc=-d=checkptr=0 -timeout 30m $(TESTFLAGS) \
		$$($(GO) list ./... | grep -v $(SLOW) | grep -vxF "$$(GO='$(GO)' packaging/unshared.sh)")
	$(UNTRIED)

.PHONY: window-test
window-test: build-packages ## the tasks of a meeting in real windows, by keys and pointer
	@$(DEBIAN) demo typing
	$(GO) test -count=1 -timeout 12m ./packaging/windowtest

.PHONY: lint
lint: build-packages $(GOLANGCI) ## formatting, the walls between packages, and what the linters find
	$(GOLANGCI) run ./...

.PHONY: linters
linters: $(GOLANGCI)

.PHONY: vuln
vuln: build-packages $(GOVULNCHECK) ## known vulnerabilities in what is used (VULNDB: a copy of the database)
	@packaging/vuln.sh '$(GOVULNCHECK)' '$(VULNDB)'

.PHONY: bench
bench: load-program ## what a full hall costs, beside limits and other programs in the same run, as a table (packaging/load)
	$(BIN)/phonghop-load -programs $(BIN) -out $(BIN)/bench $(LOAD)

.PHONY: city
city: load-program ## 20 rooms on three servers over PostgreSQL, beside one server; one is killed. And what a province needs, simulated
	@$(DEBIAN) database
	$(BIN)/phonghop-load -city -programs $(BIN) -out $(BIN)/city $(LOAD)
	@$(BIN)/phonghop-load -simulate

.PHONY: soak
soak: load-program ## a meeting of 200 devices that goes on for SOAK: does the server grow?
	$(BIN)/phonghop-load -programs $(BIN) -out $(BIN)/soak -soak $(SOAK) $(LOAD)

.PHONY: load-program
load-program: server-program
	CGO_ENABLED=0 $(BUILD) -o $(BIN)/phonghop-load ./packaging/load

.PHONY: bench-parts
bench-parts: build-packages ## the benchmarks of single packages
	@$(DEBIAN) bench
	$(GO) test -run '^$$' -bench '$(BENCH)' -benchmem -benchtime $(BENCHTIME) -timeout 60m -p 1 \
		$$($(GO) list ./... | packaging/with-tests.sh Benchmark)

.PHONY: compare
compare: ## pages as the server reads and draws them, beside Poppler (PDFS: files and folders; see server/compare)
	@$(DEBIAN) bench
	$(GO) run ./server/compare -pictures '$(BIN)/compare' $(PDFS)

.PHONY: faults
faults: ## a minute of a meeting on a server that is killed, stands still, and has a full disk: is anything lost?
	$(GO) run ./client/faults $(FAULTS)

.PHONY: failover
failover: server-program ## the recipes of packaging/ha in network namespaces, with failing hosts and links (needs root)
	@$(DEBIAN) failover
	$(BUILD) -o $(BIN)/phonghop-faults ./client/faults
	$$([ "$$(id -u)" -eq 0 ] || echo sudo) $(BIN)/phonghop-faults -server $(BIN)/phonghop-server -failover '$(CASES)' $(FAULTS)

.PHONY: fuzz
fuzz: build-packages ## every fuzz target for FUZZTIME
	@GO='$(GO)' packaging/fuzz.sh '$(FUZZTIME)'

.PHONY: package
package: build-packages $(NFPM) ## servers, clients, installers and packages of all systems, into dist
	@$(DEBIAN) package
	@GO='$(GO)' NFPM='$(NFPM)' packaging/package.sh '$(VERSION)' '$(DIST)'

.PHONY: package-test
package-test: $(NFPM) ## the server's .deb and .rpm, installed, upgraded and removed in roots of their own
	@$(DEBIAN) rpm
	CGO_ENABLED=0 $(GO) build -ldflags '-s -w' -o $(BIN)/phonghop-server-packed ./server
	@NFPM='$(NFPM)' packaging/linux/try.sh $(BIN)/phonghop-server-packed

# The tools are no part of the module: they are built outside of it.
$(GOLANGCI):
	$(call tool,github.com/golangci/golangci-lint/v2/cmd/golangci-lint,v2.15.0)

$(GOVULNCHECK):
	$(call tool,golang.org/x/vuln/cmd/govulncheck,v1.9.0)

$(NFPM):
	$(call tool,github.com/goreleaser/nfpm/v2/cmd/nfpm,v2.48.0)

# tool builds a program and puts it where the rule wants it, in one step, so
# that a broken build leaves nothing that looks ready.
define tool
	@mkdir -p $(@D)
	@echo 'building $(notdir $(1)) $(2), once'
	@into=$$(mktemp -d) && trap 'rm -rf "$$into"' EXIT && \
		GOFLAGS= GOBIN="$$into" $(GO) install $(1)@$(2) && \
		mv "$$into/$(notdir $(1))" '$@'
endef
