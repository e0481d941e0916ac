# The steps of "make check", which is what CI runs. The Makefile includes this file.

.PHONY: check foreground background raced small

check: export CHECK_TIMES = $(abspath bin/check-times.txt)
check: ## what CI runs; ends with the time of each step; "make -k check" goes on after a failure
	@mkdir -p bin && : >"$$CHECK_TIMES"
	@$(MAKE) foreground background -j 3; status=$$?; $(STEP) --report && exit $$status

foreground:
	$(STEP) $(MAKE) build
	$(STEP) $(MAKE) test
	if command -v npm >/dev/null; then $(STEP) $(MAKE) example; fi
	$(STEP) $(MAKE) sweep PART=check
	$(MAKE) raced small

# This runs beside "small", whose steps leave a core idle.
raced:
	$(STEP) $(MAKE) race RACY_REST=

# The tests often wait, so work that only computes runs beside them at the lowest priority.
# "lint" and "assets" install packages into one folder, so they must not run at once.
background:
	nice -n 19 $(STEP) $(MAKE) phone EXACT=false
	nice -n 19 $(MAKE) lint
	$(STEP) timeout 120 $(MAKE) assets ASSETS=-check
	nice -n 19 $(STEP) $(GO) build $(RACE) $(RACY)

small: ## run every other target once, on a small workload
	$(STEP) timeout 10 $(MAKE) help
	$(STEP) timeout 300 $(MAKE) build
	$(STEP) timeout 300 sh -c 'export COOP_HOME=$$(mktemp -d); $(MAKE) run | { grep -m 1 "http://127.0.0.1:" && ./bin/coop down; }'
	$(STEP) timeout 300 $(MAKE) demo
	$(STEP) timeout 600 $(MAKE) install DESTDIR=$(TRIAL)
	$(STEP) timeout 60 tools/try-installed.sh $(TRIAL)$(PREFIX)/bin/coop
	$(STEP) timeout 60 sh -ec '$(MAKE) uninstall DESTDIR=$(TRIAL); ! find $(TRIAL) -type f | grep .'
	$(STEP) timeout 600 sh -c '$(MAKE) vuln VULNDB=file:///no-such-database 2>&1 | grep "Nothing was checked"'
	$(STEP) timeout 600 sh -c '$(MAKE) pin RELEASE=056cc02 2>&1 | grep "never replaced"'
	$(STEP) timeout 60 sh -c '$(MAKE) windows PATH=/no-such-folder 2>&1 | grep "needs Wine"'
	$(STEP) timeout 60 sh -c '$(MAKE) prove COQC=no-such-coq 2>&1 | grep "The proof needs"'
	$(STEP) timeout 600 $(MAKE) sim SEEDS=3
	$(STEP) timeout 600 $(MAKE) bench BENCH='-small -runs 2'
	$(STEP) timeout 600 $(MAKE) mutate RULES='^crdt/blob '
	$(STEP) timeout 600 $(MAKE) fuzz FUZZ=1x BELOW=./crdt/record
	$(STEP) timeout 900 $(MAKE) release SYSTEMS="linux/$$($(GO) env GOARCH) phone" FORMATS= EXACT=false OUT=bin/small
	$(STEP) timeout 60 sh -ec 'tar -xf bin/small/coop-*$(VERSION)-linux-*.tar.gz -C $(TRIAL) --strip-components 1; \
		tools/try-installed.sh $(TRIAL)/coop; rm -r $(TRIAL)'
	$(STEP) timeout 600 $(MAKE) screenshots $(FEW_PAGES) SHOTS=bin/small/screenshots
	$(STEP) timeout 600 $(MAKE) axe $(FEW_PAGES) READS=es
	$(STEP) timeout 600 $(MAKE) quick QUICK=./crdt/blob

FEW_PAGES = AREAS=./ui/web/internal/market PAGES=TestPages/photos

# Where "make small" installs Coop.
TRIAL = bin/small/installed
