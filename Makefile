# On a machine with Go and make alone: make demo, make test.

.DEFAULT_GOAL := help
GO ?= go

# Everything is pure Go. Without cgo the binary is the same with and without a C
# compiler on the machine.
export CGO_ENABLED := 0

# Debug information is a large part of compiling and linking; stack traces do not need it. Exported,
# so that the programs that tests build reuse the compiled packages. Releases have their own flags.
BUILDFLAGS := -trimpath -gcflags=all=-dwarf=false -ldflags=-w
export GOFLAGS := $(strip $(filter-out $(BUILDFLAGS),$(shell $(GO) env GOFLAGS)) $(BUILDFLAGS))

# The compiler, the linker and vet exit soon, so they collect garbage only for the largest packages.
TOOLEXEC := -toolexec 'env GOGC=off GOMEMLIMIT=1500MiB'

# Property tests draw the same cases in every run. RAPID_SEED=0 draws new ones.
export RAPID_SEED ?= 1

# A CPU profile of the service under load, for profile-guided optimization (PGO) of releases and
# benchmarks. Other builds do without it, so that they share compiled packages with the tests;
# for the same reason it is not named default.pgo.
PROFILE := cmd/amends/service.pgo

# The race detector needs cgo and a C compiler, and makes code 5 to 10 times slower. It runs
# with -short on the packages that are concurrent: in CI on the core, and with HEAVY on all of them.
RACE_CORE := ./ledger ./eventstore/segment ./internal/eventlog/follow ./internal/payout/raildispatch ./internal/payout/smsdispatch
RACE_ALL := ./internal/network/limit ./internal/audit ./client ./eventstore/... ./ledger ./internal/eventlog/distant ./internal/eventlog/follow ./internal/eventlog/keyindex ./internal/eventlog/snapshot ./internal/payout/timers ./internal/payout/inbox ./projections ./internal/privacy/vault/... ./rails/... ./sms/... ./internal/payout/raildispatch ./internal/payout/smsdispatch ./internal/storage/runs/bloom/... ./internal/clock/... ./internal/eventlog/fanout ./internal/storage/jobs ./internal/feed/notices ./internal/storage/runs ./internal/health/telemetry ./internal/storage/vfs/... ./internal/feed/webhooks
# SQLite keeps its data outside Go's heap, where the detector sees nothing.
RACEFLAGS := -race '-gcflags=modernc.org/sqlite/lib=-race=false -d=checkptr=0 -dwarf=false'
HAS_C = printf '%s\n' '\#include <stdlib.h>' 'int main(void) { return 0; }' | $$($(GO) env CC) -x c -o /dev/null - 2>/dev/null

# make vet checks more than go test would. Many tests wait for servers, so more packages run at
# once than there are CPUs on a small machine. The timeout, per package, only ends a hang.
JOBS ?= $$(($$(getconf _NPROCESSORS_ONLN) + 2))
TESTFLAGS = -vet=off -timeout 60m -p $(JOBS)
FUZZTIME ?= 5s
SEEDS ?= 200
VERSION ?= $(shell sed -n 's/^var version = "\(.*\)"/\1/p' cmd/amends/main.go)
TARGETS ?= linux/amd64,linux/arm64,darwin/amd64,darwin/arm64
FROM ?= 1
RELEASE ?= c153b44d
HEAVY :=
ROUNDS ?= 5
VULNDB ?= https://vuln.go.dev

.PHONY: help build build-pgo profile demo test test-all test-long test-race test-nodes test-s3 test-interop vet race lint analyze vuln generate compat fuzz sim swarm torture planted bench bench-compare screenshots release deployed clean skipped kurrent-test

## help: list the targets
help:
	@echo "make TARGET, where TARGET is one of"
	@sed -n 's/^## \([a-z0-9-]*\): /  \1\t/p' $(MAKEFILE_LIST) | expand -t 17

## build: build bin/amends
build:
	$(GO) build $(TOOLEXEC) -o bin/amends ./cmd/amends

## build-pgo: build bin/amends with the optimizations of a release, for amends bench
build-pgo:
	$(GO) build -pgo=$(PROFILE) -o bin/amends ./cmd/amends

## profile: record a new CPU profile for build-pgo and releases
profile:
	$(GO) test -run '^$$' -bench '^BenchmarkService$$' -benchtime 5x -o /dev/null -cpuprofile $(abspath $(PROFILE)) ./internal/bench

## demo: build, and serve a sample shop and a year of real orders
demo: build
	./bin/amends demo

## test: run the quick tests of every package
test:
	GOGC=400 $(GO) test $(TESTFLAGS) -short ./...
	@$(MAKE) --no-print-directory skipped

# -k: report every failing target, not only the first.
## test-all: run vet and every test, the heavy ones included; run it before a release
test-all:
	@$(MAKE) --no-print-directory -k vet test test-long test-race test-nodes HEAVY=all

## test-long: run what make test skips or shrinks, except heavy tests; HEAVY=pages,serving runs those groups
test-long:
	selected=$$($(GO) run ./internal/dev/test/longtests -heavy '$(HEAVY)') && $(GO) test $(TESTFLAGS) -tags long $$selected

## vet: run go vet
vet:
	$(GO) vet $(TOOLEXEC) -tags long ./...

## test-race: run the core under the race detector, or with HEAVY=all every concurrent package; needs a C compiler
test-race:
	@if $(HAS_C); then set -x; CGO_ENABLED=1 $(GO) test $(TESTFLAGS) $(RACEFLAGS) -short $(if $(HEAVY),$(RACE_ALL),$(RACE_CORE)) && \
		CGO_ENABLED=1 $(GO) test $(TESTFLAGS) $(RACEFLAGS) -short -run '^TestExamplesAtOnce$$' ./internal/api; \
	else echo "skipped: the race detector, which needs a C compiler (gcc and libc6-dev, or clang)"; fi

# Without the browser tests: the full suite already takes a browser through three nodes.
## test-nodes: run the quick API and console tests on three servers behind a proxy
test-nodes:
	GOGC=400 AMENDS_TEST_ROUND_ROBIN=1 $(GO) test $(TESTFLAGS) -short -parallel 4 ./internal/api ./internal/console/...

## test-s3: test the continuous backup on SeaweedFS; needs weed in PATH, or WEED=file
test-s3:
	@weed=$$(command -v $(or $(WEED),weed)) || { echo "make test-s3 needs SeaweedFS (conda-forge's seaweedfs)"; exit 1; }; \
	AMENDS_TEST_SEAWEEDFS=$$(realpath "$$weed") $(GO) test -tags long -vet=off -count=1 -timeout 30m -p 1 -v -run 'RealS3$$' ./internal/storage/bucket ./internal/cli

## test-interop: test against third-party programs, installed with npm; needs Node 26
test-interop:
	AMENDS_TEST_INTEROP=1 $(GO) test -tags long -vet=off -count=1 -timeout 30m -p 1 -v ./internal/dev/test/interop/...

## skipped: list the tests that this machine lacks the programs for
skipped:
	@[ -n "$$AMENDS_TEST_POSTGRES" ] || ls /usr/lib/postgresql/*/bin/postgres >/dev/null 2>&1 || command -v postgres >/dev/null || \
		echo "skipped: the views in PostgreSQL and several nodes, which need the server's programs (Debian's postgresql) or AMENDS_TEST_POSTGRES"
	@command -v promtool >/dev/null || echo "skipped: whether the alerts fire, which needs promtool (Debian's prometheus)"
	@command -v hledger >/dev/null || echo "skipped: whether hledger accepts the journal export, which needs Debian's hledger"
	@command -v mariadbd >/dev/null || ls /usr/sbin/mariadbd >/dev/null 2>&1 || \
		echo "skipped: the scheduled import from a shop's database, which needs Debian's mariadb-server"
	@command -v pgbouncer >/dev/null || ls /usr/sbin/pgbouncer >/dev/null 2>&1 || \
		echo "skipped: the views behind PgBouncer, which need Debian's pgbouncer"
	@command -v chromium-headless-shell >/dev/null || command -v chromium >/dev/null || command -v chromium-browser >/dev/null || command -v google-chrome >/dev/null || \
		echo "skipped: how the web pages look and work in a browser, which needs Debian's chromium-headless-shell or chromium"
	@command -v g++ >/dev/null || echo "skipped: what docs/warehouse.md says of DuckDB, which needs g++"
	@python3 -c 'import pandas, psycopg2' 2>/dev/null || /usr/bin/python3 -c 'import pandas, psycopg2' 2>/dev/null || \
		echo "skipped: what the docs say of pandas, which needs Debian's python3-pandas and python3-psycopg2"

## race: run every package under the race detector (slow)
race:
	CGO_ENABLED=1 $(GO) test -race -tags long -timeout 30m ./...

# Tools have their own go.mod, so that the product's stays its own.
TOOL = $(GO) tool -modfile=internal/dev/tools/go.mod

## lint: run analyze, and check imports, names, docs and links
lint: analyze
	$(GO) test -vet=off -count=1 ./internal/dev/test/lint

# The part of lint that make test does not cover.
## analyze: check formatting, and run vet and staticcheck
analyze: vet
	@test -z "$$($(TOOL) gofumpt -l . | tee -a /dev/stderr)" || { echo "not formatted: run $(TOOL) gofumpt -w ."; exit 1; }
	GOGC=200 $(TOOL) staticcheck -tags long ./...

# It downloads Go's advisories, so .ci/run leaves it out. VULNDB=file:///DIR reads a local copy.
## vuln: check the binary's dependencies for known vulnerabilities
vuln: build
	$(GO) run golang.org/x/vuln/cmd/govulncheck@v1.11.0 -db $(VULNDB) -mode binary bin/amends

# The codecs come first, because every later step compiles them.
## generate: rewrite generated code, reference pages and expected output; review the diff
generate:
	$(GO) generate ./domain ./internal/console/manual
	$(GO) test -vet=off -count=1 ./domain -run 'StoredEvents|Scripts' -write-examples -rewrite
	$(GO) test -vet=off -count=1 ./internal/text/explain -run Golden -update
	$(GO) run ./internal/dev/test/docgen
	AMENDS_UPDATE=1 $(GO) test -vet=off -count=1 -run '^Test(Page|OpenAPI|CLIPage|Reference|ConfigurationPage|DataDirectoryPage|PublishedErrors)$$' \
		./internal/auth/access ./internal/api ./internal/api/journal ./internal/cli ./internal/health/conditions ./internal/config/settings ./internal/config/datadir ./internal/payout/raildispatch

## compat: check that the changelog announces each break of the last release's documented surface
compat:
	$(GO) test -vet=off -count=1 -p 1 -run '^TestReleased(Reference|GoAPI|OpenAPI|Verbs|Exports)$$' ./internal/dev/test/compat ./internal/api ./internal/cli

# Making an interesting input smaller would take all of a short time.
## fuzz: run every fuzz target for FUZZTIME (default 5s)
fuzz:
	@set -e; for dir in $$(grep -rl --include='*_test.go' '^func Fuzz' . | xargs -n1 dirname | sort -u); do \
		for target in $$($(GO) test -list '^Fuzz' $$dir | grep '^Fuzz'); do \
			echo "== $$dir $$target"; \
			$(GO) test -run '^$$' -fuzz "^$$target\$$" -fuzztime $(FUZZTIME) -fuzzminimizetime 20x $$dir; \
		done; \
	done

# The whole story of a seed, step by step, is in the file that STORY names.
## sim: simulate faults: SEEDS=n FROM=m tries seeds, SEED=n STORY=file replays one
sim:
	AMENDS_SIM_SEED=$(SEED) AMENDS_SIM_STORY=$(abspath $(STORY)) AMENDS_SIM_SEEDS=$(SEEDS) AMENDS_SIM_FROM=$(FROM) \
		$(GO) test -count=1 -timeout 24h -v -run '$(if $(SEED),^TestSeed$$,^TestSeeds$$)' ./internal/dev/test/sim

# UPGRADE names a binary of an earlier release. ARGS='-reruns 0' skips the reduction of failures.
## swarm: try random actions on a real binary: SEEDS=n FROM=m BINARY=path
swarm:
	cd internal/dev/test/swarm && $(GO) test -vet=off -timeout 24h -parallel $(JOBS) -run '^TestSwarm$$' \
		-seeds $(SEEDS) -from $(FROM) -binary '$(abspath $(BINARY))' -upgrade '$(abspath $(UPGRADE))' $(ARGS)

# -count=1: the size of these tests comes from the environment, which the cache of
# test results does not always see.
## torture: run every test at its full size, for hours; AMENDS_TORTURE=0.1 runs a tenth
torture:
	AMENDS_TORTURE=$(or $(AMENDS_TORTURE),1) $(GO) test -tags long -count=1 -timeout 3h ./...
	AMENDS_TEST_ROUND_ROBIN=1 $(GO) test -count=1 -timeout 3h -parallel 4 ./internal/api ./internal/console/...

## planted: insert known bugs, one at a time, and check that a test finds each
planted:
	$(GO) run ./internal/dev/test/planted

## bench: run the Go benchmarks
bench:
	$(GO) test -pgo=$(PROFILE) -run '^$$' -bench . -benchmem ./eventstore/... ./ledger ./internal/eventlog/distant ./internal/eventlog/follow ./internal/eventlog/keyindex ./internal/eventlog/snapshot ./internal/payout/timers ./internal/payout/inbox ./domain/...
	$(GO) test -pgo=$(PROFILE) -run '^$$' -bench 'RequestPayout|ShareOfCeiling|FoldAll' -benchmem ./internal/bench

# RELEASE may also be a binary or none, and TREE a binary of the working tree. ARGS='-args -h' lists the sizes that can be set.
## bench-compare: compare the speed of RELEASE and the working tree; ONLY=idle selects
bench-compare:
	$(GO) test ./internal/dev/compare -run '^$$' -bench Compare -benchtime 1x -timeout 0 -release '$(RELEASE)' -tree '$(TREE)' -rounds $(ROUNDS) -only '$(ONLY)' $(ARGS)

# It needs nothing but AMENDS_TEST_KURRENT, so that it can be carried to where the server is.
## kurrent-test: build bin/kurrent.test, which tests a real KurrentDB
kurrent-test:
	$(GO) test -c -tags long -ldflags '-s -w' -o bin/kurrent.test ./eventstore/kurrent
	@echo "AMENDS_TEST_KURRENT='kurrentdb://USER:PASSWORD@HOST:2113' bin/kurrent.test -test.run 'TestReal|TestRecordedResponses' -test.v"

## screenshots: update docs/pictures; needs Chromium
screenshots: build
	$(GO) run -tags long ./internal/dev/pictures

# What only builds packages is a module of its own too.
## release: build archives, packages and images in dist/; TARGETS=linux/amd64 selects
release:
	$(GO) run -C internal/dev/release . -version $(VERSION) -targets $(TARGETS) -out $(CURDIR)/dist

# It keeps its small Debian and what it builds in bin/.
## deployed: test the packages and the image under systemd; needs root and debootstrap
deployed:
	AMENDS_TEST_DEPLOYED=1 $(GO) test -count=1 -timeout 60m -v ./internal/dev/test/deployed

## clean: remove what was built, and the demo's data
clean:
	rm -rf bin dist demo-data
