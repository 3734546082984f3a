# Build, run and test phonghop. `make` lists the main targets, and `make help-all` all of them.

GO      ?= go
export GO

# The go command with the patched Fyne and the flags that all builds and tests share. See docs/dev/patches.md.
PATCHED := packaging/go.sh

BIN     := bin
DIST    := dist
VERSION := $(shell packaging/version.sh)
LDFLAGS := -s -w -X main.version=$(VERSION)
BUILD   := $(PATCHED) build -ldflags '$(LDFLAGS)'
DEBIAN  := packaging/debian-packages.sh

# Data folder and listen address of `make run`.
DATA    ?= ./data
LISTEN  ?= :8443

# Time per fuzz target, extra flags for go test, and the pattern and time of `make microbench`.
FUZZTIME  ?= 10s
TESTFLAGS ?=
BENCH     ?= .
BENCHTIME ?= 1s

# Flags for `make bench` and `make soak` (see phonghop-load -help), and the duration of the soak test.
LOAD ?=
SOAK ?= 1h

# Flags for `make bench-tablet`, such as -devices phone -rows turn,jump. See docs/dev/tablet-benchmark.md.
TABLET ?=

# Flags for `make demo`. With -browser, it only serves the browser client.
DEMO ?=

# Flags for `make chaos`, such as -for 10m -clients 100 -seed 4711.
CHAOS ?=

# The cases that `make failover` runs: all, or names with commas (`make failover CASES=help` lists them).
CASES ?= all

# The scenarios that `make package-test` runs, such as "deb restore". Default: all. See packaging/linux/test/scenarios.sh.
SCENARIOS ?=

# Pinned tools, built on first use.
TOOLS       := $(if $(XDG_CACHE_HOME),$(XDG_CACHE_HOME)/phonghop,$(CURDIR)/.cache)/bin
GOLANGCI    := $(TOOLS)/golangci-lint-v2.15.0
GOVULNCHECK := $(TOOLS)/govulncheck-v1.9.0
NFPM        := $(TOOLS)/nfpm-v2.48.0
ACTIONLINT  := $(TOOLS)/actionlint-v1.7.12

# A copy of the Go vulnerability database (folder or URL). Default: https://vuln.go.dev.
VULNDB ?=

.DEFAULT_GOAL := help

# A target's description follows ### if a newcomer needs it, and otherwise ##.
.PHONY: help
help:
	@echo 'phonghop $(VERSION)'
	@awk -F ':.* ### ' '/^[a-z-]+:.* ### / { printf "  make %-10s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

.PHONY: demo
demo: ### run a sample meeting for browsers and in three windows; without a display, save screenshots to demo-pictures
	@packaging/demo.sh $(DEMO)

.PHONY: run
run: ### run a server with the browser client, using DATA and LISTEN
	@echo 'building the browser client and the server (the first time, about 4 minutes on two cores)'
	@packaging/while-installing.sh documents $(MAKE) --no-print-directory browser BROTLI=5
	$(BIN)/phonghop-server serve --data '$(DATA)' --listen '$(LISTEN)'

.PHONY: build
build: browser client-program ### build the server (with the browser client) and the native client into bin

.PHONY: server-program
server-program:
	CGO_ENABLED=0 $(BUILD) -o $(BIN)/phonghop-server ./server

.PHONY: browser
browser: browser-client ## build the browser client and the server that embeds it
	$(MAKE) server-program

.PHONY: browser-client
browser-client:
	@packaging/browser.sh '$(VERSION)'

# Compression level 5 takes seconds; the release level takes minutes.
.PHONY: dev-browser-client
dev-browser-client:
	@$(MAKE) --no-print-directory browser-client BROTLI=5

.PHONY: browser-test
browser-test: browser ## end-to-end tests in Chromium, and smoke tests in Firefox and WebKitGTK
	@$(DEBIAN) browser
	$(PATCHED) test -count=1 -timeout 45m ./test/browser

# migrated_fynedo turns off Fyne's main-goroutine check, which its test driver cannot satisfy in a mobile build.
.PHONY: mobile-test
mobile-test: build-packages ## test the client with Fyne's mobile driver
	$(PATCHED) vet -tags mobile,migrated_fynedo ./client/...
	$(PATCHED) build -tags mobile,migrated_fynedo -ldflags=-w -o /dev/null ./client
	$(PATCHED) test -vet=off -tags mobile,migrated_fynedo -timeout 40m ./client ./client/internal/platform/pointer ./client/internal/ui/...

.PHONY: client-program
client-program: build-packages
	$(BUILD) -o $(BIN)/phonghop ./client

.PHONY: build-packages
build-packages:
	@$(DEBIAN) build

# The end-to-end tests need browsers and an X server, and take 20 minutes.
SLOW   := -e /test/browser -e /test/window
TESTED  = $$($(PATCHED) list ./... | grep -v $(SLOW))

# The tier quick skips the tests that need root or an outside server; all fails if one is missing. See test/prereq.
TIER ?= quick

# Many tests wait for a process or a disk, so one package more than there are cores runs at a time. Lint includes go vet.
TEST_JOBS ?= $(shell echo $$(($$(getconf _NPROCESSORS_ONLN) + 1)))

.PHONY: test
test: build-packages ### run the tests of every package, except those that need root or outside servers
	PHONGHOP_TEST_TIER=$(TIER) $(PATCHED) test -vet=off -p $(TEST_JOBS) -timeout 30m $(TESTFLAGS) $(TESTED)
ifeq ($(TIER),quick)
	@echo 'Skipped, and run by make test-all:'
	@echo '  - tests that need an outside server: PostgreSQL, nginx, Postfix, rsyslog, Samba, Glewlwyd, LibreOffice'
	@echo '  - tests that need root: network namespaces, full disks, failover'
	@echo '  - end-to-end tests that need browsers, an X server or package tools; chaos tests and fuzzing'
	@for tool in age bwrap heif-convert pdftotext tesseract; do command -v $$tool >/dev/null || echo "  - tests that need $$tool, which is not installed"; done
endif

.PHONY: spec
spec: ## generate the tables of the protocol specification from the declarations
	UPDATE_SPEC=1 $(PATCHED) test -vet=off -count=1 -p 1 -run '^TestSpecTable' ./shared/protocol ./server/internal/web

# The tests write every snapshot that they use, so a file that is older than the run is stale.
.PHONY: snapshots
snapshots: build-packages ### update the text snapshots of all screens
	@mkdir -p $(BIN) && touch $(BIN)/snapshots-started
	UPDATE_SNAPSHOTS=1 $(PATCHED) test -vet=off -count=1 -p 4 -timeout 30m ./client/internal/ui/...
	@find client/internal/ui -name '*.snap' ! -newer $(BIN)/snapshots-started -exec echo 'removing unused' {} ';' -delete

.PHONY: pictures
pictures: build-packages ## take the pictures of the README and the guides from the running sample room
	@$(DEBIAN) demo
	PICTURES_DIR='$(CURDIR)/docs/images' $(PATCHED) test -vet=off -count=1 -timeout 20m -run '^TestPicturesOfTheSampleRoom$$' ./test/window

.PHONY: screenshots
screenshots: build-packages ## save every tested screen as a PNG file in bin/screenshots
	mkdir -p '$(BIN)/screenshots'
	SCREENSHOT_DIR='$(abspath $(BIN))/screenshots' $(PATCHED) test -count=1 -p 4 -timeout 30m ./client/internal/ui/...

.PHONY: gallery
gallery: build-packages ## save the components of the UI kit, in their states and both densities, as PNG files in bin/gallery
	mkdir -p '$(BIN)/gallery'
	SCREENSHOT_DIR='$(abspath $(BIN))/gallery' $(PATCHED) test -vet=off -count=1 -run '^TestGallery' ./client/internal/ui/kit/widget

.PHONY: test-all
test-all: ### run every check (about three hours on two cores; needs root)
	.ci/run all

# These CPU-bound dependencies run up to 50 times slower under the race detector, so they are not instrumented; their callers are.
# None of them may use sync.Map, sync.OnceValue or atomic.Pointer: the linker keeps one copy of such generic code, and an
# uninstrumented copy causes false race reports.
WAZEVO    := github.com/tetratelabs/wazero/internal/engine/wazevo
NO_RACE := $(WAZEVO)/backend/... $(WAZEVO)/frontend $(WAZEVO)/ssa modernc.org/sqlite/lib golang.org/x/image/... \
	github.com/go-text/typesetting/... github.com/srwiley/... compress/... image/... codeberg.org/go-pdf/fpdf golang.org/x/crypto/argon2

RACE_TEST = PHONGHOP_TEST_TIER=$(TIER) $(PATCHED) test -race $(NO_RACE:%='-gcflags=%=-race=false') -gcflags=modernc.org/libc=-d=checkptr=0 -timeout 30m $(TESTFLAGS)

.PHONY: race
race: build-packages ## run the race detector on every package that uses goroutines
	$(RACE_TEST) $$($(PATCHED) list ./... | grep -v $(SLOW) | grep -vxF "$$(packaging/list-sequential-packages.sh)")

.PHONY: race-core
race-core: build-packages ## run the race detector on the most concurrent packages
	$(RACE_TEST) ./server/internal/engine ./server/internal/web/... ./server/internal/cluster ./server/internal/auth/account \
		./server/internal/engine/keyring ./server/internal/ops/backup ./client/internal/core/session ./client/internal/core/cache ./client/internal/feature/controller

.PHONY: window-test
window-test: build-packages ## end-to-end tests in real windows, with keyboard and mouse
	@$(DEBIAN) demo typing mobile
	$(PATCHED) test -count=1 -timeout 20m ./test/window

# CI runs this at the lowest priority, so the test gets the same timeout as the linters in .golangci.yml.
.PHONY: lint
lint: build-packages $(GOLANGCI) ### check formatting, import rules and linter findings
	$(PATCHED) test -vet=off -timeout 150m ./test/conventions
	GOFLAGS="$$($(PATCHED) env GOFLAGS)" GOWORK="$$($(PATCHED) env GOWORK)" $(GOLANGCI) run ./...

.PHONY: lint-workflows
lint-workflows: $(ACTIONLINT) ## check the GitHub Actions workflow
	$(ACTIONLINT) .github/workflows/*.yml

.PHONY: linters
linters: $(GOLANGCI)

.PHONY: vuln
vuln: build-packages $(GOVULNCHECK) ## check dependencies for known vulnerabilities (offline with VULNDB)
	@packaging/vuln.sh '$(GOVULNCHECK)' '$(VULNDB)'

.PHONY: bench-all
bench-all: ## run every benchmark, and write the outputs to bin/benchmarks (about 90 minutes; needs an idle machine)
	@packaging/bench-all.sh '$(BIN)/benchmarks'

.PHONY: bench
bench: load-program ## load test with up to 1,000 clients, compared with limits and other programs
	$(BIN)/phonghop-load -programs $(BIN) -out $(BIN)/bench $(LOAD)

.PHONY: bench-cluster
bench-cluster: load-program ## load test of 20 rooms on three nodes
	@$(DEBIAN) database
	$(BIN)/phonghop-load -cluster -programs $(BIN) -out $(BIN)/bench-cluster $(LOAD)

.PHONY: bench-tablet
bench-tablet: dev-browser-client client-program ## what reading costs a tablet, compared with pdf.js
	@$(DEBIAN) browser demo
	$(MAKE) server-program
	$(PATCHED) test -vet=off -run '^$$' -bench '^BenchmarkTablet$$' -benchtime 1x -timeout 0 ./test/browser -args -programs '$(abspath $(BIN))' $(TABLET)

.PHONY: bench-office
bench-office: ## lists, calendars and statistics with five years of data, compared with bare SQL
	$(PATCHED) test -vet=off -run '^$$' -bench '^BenchmarkFiveYears$$' -benchtime 1x -timeout 60m ./server/officetest

.PHONY: soak
soak: load-program ## run a 200-client meeting for SOAK and check for leaks
	$(BIN)/phonghop-load -programs $(BIN) -out $(BIN)/soak -soak $(SOAK) $(LOAD)

.PHONY: load-program
load-program: server-program
	CGO_ENABLED=0 $(BUILD) -o $(BIN)/phonghop-load ./test/load

.PHONY: microbench
microbench: build-packages ## run the Go benchmarks of single packages
	@$(DEBIAN) bench
	$(PATCHED) test -run '^$$' -bench '$(BENCH)' -benchmem -benchtime $(BENCHTIME) -timeout 60m -p 1 $(TESTFLAGS) \
		$$($(PATCHED) list ./... | packaging/filter-packages.sh Benchmark)

.PHONY: compare
compare: ## compare uploads with LibreOffice and Poppler (FILES: files and folders)
	@$(DEBIAN) bench
	$(PATCHED) run ./server/tools/compare -images '$(BIN)/compare' $(FILES) $(PDFS)

.PHONY: bench-ocr
bench-ocr: ## compare text recognition with plain Tesseract (SCANS: a folder with NAME.pdf and NAME.txt)
	@$(DEBIAN) office
	$(PATCHED) run ./server/tools/ocrbench $(SCANS)

.PHONY: chaos
chaos: ## kill and pause the server and fill its disk during a meeting; check that nothing is lost
	$(PATCHED) run ./client/tools/chaos $(CHAOS)

.PHONY: failover
failover: server-program ## test the packaging/ha recipes with failing hosts and links (needs root)
	@$(DEBIAN) failover
	$(BUILD) -o $(BIN)/phonghop-chaos ./client/tools/chaos
	$$([ "$$(id -u)" -eq 0 ] || echo sudo) $(BIN)/phonghop-chaos -server $(BIN)/phonghop-server -failover '$(CASES)' $(CHAOS)

.PHONY: fuzz
fuzz: build-packages ## run every fuzz target for FUZZTIME
	@packaging/fuzz.sh '$(FUZZTIME)'

.PHONY: package
package: build-packages $(NFPM) ### build packages and installers for all platforms into dist
	@$(DEBIAN) package
	@NFPM='$(NFPM)' packaging/package.sh '$(VERSION)' '$(DIST)'

.PHONY: android
android: ## build the signed Android app into dist (needs the Android SDK and NDK)
	@packaging/android/build.sh '$(VERSION)' '$(DIST)/phonghop-android.apk'

.PHONY: android-test
android-test: build-packages ## vet the client for Android and check the APK's build, without the SDK and NDK
	@$(DEBIAN) android
	. packaging/android/host-toolchain.sh && GOOS=android GOARCH=amd64 CGO_ENABLED=1 CC=gcc \
		$(PATCHED) vet -tags netgo ./client ./client/internal/platform/android ./shared/discovery
	packaging/android/test-build.sh

.PHONY: package-test
package-test: $(NFPM) ## test the server's .deb, .rpm and install.sh under systemd in a container (needs root)
	@$(DEBIAN) service
	CGO_ENABLED=0 $(PATCHED) build -ldflags '-s -w' -o $(BIN)/phonghop-server-packed ./server
	@NFPM='$(NFPM)' packaging/linux/test/run.sh $(BIN)/phonghop-server-packed $(SCENARIOS)

.PHONY: help-all
help-all: ### list all targets and their settings
	@awk -F ':.* ###? ' '/^[a-z-]+:.* ###? / { printf "  make %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)
	@echo
	@echo 'Settings: DATA=$(DATA) LISTEN=$(LISTEN) FUZZTIME=$(FUZZTIME) BENCH=$(BENCH) BENCHTIME=$(BENCHTIME) SOAK=$(SOAK) VULNDB=$(VULNDB)'

# The tools are built outside the module, so they stay out of go.mod.
$(GOLANGCI):
	$(call tool,github.com/golangci/golangci-lint/v2/cmd/golangci-lint,v2.15.0)

$(GOVULNCHECK):
	$(call tool,golang.org/x/vuln/cmd/govulncheck,v1.9.0)

$(NFPM):
	$(call tool,github.com/goreleaser/nfpm/v2/cmd/nfpm,v2.48.0)

$(ACTIONLINT):
	$(call tool,github.com/rhysd/actionlint/cmd/actionlint,v1.7.12)

# tool builds a program in a temporary folder and then moves it, so that a failed build leaves no target file.
define tool
	@mkdir -p $(@D)
	@echo 'building $(notdir $(1)) $(2), once'
	@into=$$(mktemp -d) && trap 'rm -rf "$$into"' EXIT && \
		GOFLAGS= GOBIN="$$into" $(GO) install $(1)@$(2) && \
		mv "$$into/$(notdir $(1))" '$@'
endef
