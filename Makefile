# Coop. What you need: Go 1.26 and a C compiler. Everything else these targets
# need is fetched by the Go tool, pinned in go.sum and tools/go.sum.

GO      ?= go
VERSION ?= $(shell git describe --tags --always --dirty 2>/dev/null || echo unknown)
SEEDS   ?= 200
FIRST   ?= 1
FUZZ    ?= 20s
BELOW   ?= .
RULES   ?= .
BENCH   ?=
SHOTS   ?= bin/screenshots
PAGES   ?= TestPages
READS   ?= en,de,es
QUICK   ?= . ./crdt/... ./sync/wire ./sync/replica ./sync/bundle ./node/keys ./node/desk ./node/wish ./ui/words
SYSTEMS ?= linux/amd64 linux/arm64 darwin/amd64 darwin/arm64 windows/amd64
FORMATS ?= deb rpm
EXACT   ?= true
OUT     ?= bin/release

# Many tests wait for a timeout of the product, so more run at once than there are cores. lint has vetted.
TEST = $(GO) test -vet=off -parallel 4 -timeout 20m

# These ask thousands of questions one after the other: the race detector would watch one goroutine for minutes.
SWEEPS = Anything|Floods|Language|ManyTroubles

# Compiler and tests are faster with more memory.
lint race test: export GOGC = 400

.PHONY: help build run demo test quick check lint race small sim fuzz mutate bench assets screenshots axe release clean

build: bin/coop ## build the program

help: ## what there is
	@sed -nE 's/^([a-z]+):.*## (.*)/\1\t\2/p' Makefile | awk -F'\t' '{printf "make %-8s %s\n", $$1, $$2}'

# Without -trimpath, with which all that the tests have compiled would be compiled again.
bin/coop: FORCE
	@command -v gcc >/dev/null || command -v cc >/dev/null || { echo "coop needs a C compiler (Debian: apt-get install gcc libc6-dev)"; exit 1; }
	@test -e bin/coop || echo "compiling: on a machine that never did this it takes some minutes"
	$(GO) build -ldflags "-X main.version=$(VERSION)" -o bin/coop ./cmd/coop

FORCE:

run: build ## build, and open the window: pages in your browser; it runs until Ctrl-C
	./bin/coop

demo: build ## three people found a co-op on three computers, here, in under a minute
	./bin/coop demo

test: ## all tests of the project, the longest first
	$(TEST) -p 3 ./cmd/coop ./ui/web ./sync/p2p ./...

quick: ## what one runs before every commit: under a minute where little has changed
	@test -z "$$(gofmt -l . | tee /dev/stderr)" || { echo "run gofmt -w on the files above"; exit 1; }
	$(GO) vet ./...
	$(TEST) -short $(QUICK)

check: lint small race test ## all that CI runs; the test runner's summary comes last

lint:
	@test -z "$$(gofmt -l . | tee /dev/stderr)" || { echo "run gofmt -w on the files above"; exit 1; }
	$(GO) vet ./...
	$(GO) tool -modfile=tools/go.mod staticcheck ./...

race: ## the packages with goroutines, under the race detector
	$(TEST) -race -short -skip '$(SWEEPS)' -p 3 ./sync/p2p ./node ./ui/api ./crdt/table ./node/album ./node/photos
	$(TEST) -race -short -run 'Live|Notices|Stick' ./ui/web

small: ## every other target that is named anywhere, in small, each with an end
	timeout 10 $(MAKE) help
	timeout 300 $(MAKE) quick QUICK=./crdt/blob
	timeout 300 $(MAKE) build
	timeout 120 sh -c 'export COOP_HOME=$$(mktemp -d); $(MAKE) run | { grep -m 1 "http://127.0.0.1:" && ./bin/coop down; }'
	timeout 120 $(MAKE) demo
	timeout 120 $(MAKE) sim SEEDS=2
	timeout 240 $(MAKE) bench BENCH='-small -runs 2'
	timeout 240 $(MAKE) mutate RULES='a key of small order'
	timeout 480 $(MAKE) fuzz FUZZ=1x BELOW=./crdt/record
	timeout 240 $(MAKE) release SYSTEMS=linux/$$($(GO) env GOARCH) FORMATS= EXACT=false OUT=bin/small
	timeout 120 $(MAKE) assets ASSETS=-check
	timeout 240 $(MAKE) screenshots PAGES=TestPages/photos
	timeout 240 $(MAKE) axe PAGES=TestPages/photos READS=es

sim: ## SEEDS simulated co-ops of 30 days each, from the seed FIRST on
	$(TEST) ./sync/simnet -run Seeds -seeds $(SEEDS) -first $(FIRST) -days 30 -timeout 60m

fuzz: ## every decoder of foreign bytes in the folder BELOW, FUZZ each; `make test` runs what each begins with
	@for f in $$(grep -rlE '^func Fuzz' --include='*_test.go' $(BELOW)); do \
		for name in $$(sed -nE 's/^func (Fuzz[A-Za-z0-9_]*).*/\1/p' $$f); do \
			echo "== $$name in $$(dirname $$f)"; \
			$(GO) test -vet=off $$(dirname $$f) -run '^$$' -fuzz "^$$name\$$" -fuzztime $(FUZZ) -fuzzminimizetime 50x || exit 1; \
		done; \
	done

mutate: ## break each rule that matches RULES and check that a test fails; writes bin/mutations.md
	$(GO) run ./cmd/mutate -rules '$(RULES)'

bench: ## one JSON line a measurement, bin/growth.svg, then what long texts cost; BENCH=-small shows only that each works
	mkdir -p bin
	$(GO) run ./cmd/bench -plot bin/growth.svg $(BENCH)
	$(TEST) ./crdt/document -run '^$$' -bench 'Concurrent|Handbook|OldHead|OneMore|Type|Open' -benchmem \
		$(if $(findstring small,$(BENCH)),-short -benchtime 1x,-benchtime 3x)

assets: ## fetch anew what pages need and others made: fonts, icons, htmx; ASSETS=-check only compares
	$(GO) run ./ui/web/fetch $(ASSETS)

screenshots: ## pictures of every page into SHOTS, in both themes and three widths; those that documents show are made anew
	mkdir -p $(SHOTS)
	$(TEST) ./ui/web -run '$(PAGES)' -count 1 -timeout 60m -reads en -shots $(abspath $(SHOTS))
	@for f in docs/pictures/*.png; do if [ -f $(SHOTS)/$${f##*/} ]; then cp $(SHOTS)/$${f##*/} $$f; fi; done

axe: ## look at every page with axe-core in the languages of READS: both themes, three widths, 200 % zoom
	$(TEST) ./ui/web -run '$(PAGES)' -count 1 -timeout 60m -reads $(READS)

release: ## packages for SYSTEMS into OUT, for Linux also in FORMATS; EXACT=false is quicker, larger, and not reproducible
	GO='$(GO)' VERSION='$(VERSION)' SYSTEMS='$(SYSTEMS)' FORMATS='$(FORMATS)' EXACT=$(EXACT) OUT='$(abspath $(OUT))' tools/release/release.sh

clean:
	rm -rf bin
