# The steps of "make check" and "make full". The Makefile includes this file.

# A part is costly, and few changes can break it. "make check" has those that WITH names, and those with a file that
# differs from the commit BASE. The part NAME has the target check-NAME, and NAME_FILES has its files as Git patterns.
PARTS = explorer pages phone stories versions race small
WITH ?=
BASE ?= $(shell git merge-base HEAD origin/main 2>/dev/null || echo HEAD)

explorer_FILES = ui/web node/service node/sample crdt/rules
pages_FILES    = ui/web
phone_FILES    = $(stories_FILES)
stories_FILES  = cmd/phone cmd/internal/apphost sync/pipe node/store/kv node/store/kvfs node/store/pagefile *_js.go go.mod
versions_FILES = crdt sync/wire sync/bundle sync/replica node/store node/snapshot node/backup internal/lab/compat \
	internal/lab/release testdata/releases
race_FILES     = $(addprefix :(glob),$(addsuffix /*.go,$(RACY)))
small_FILES    = Makefile tools .ci cmd/bench internal/lab/mutate/*.go

# This is not empty if a file that matches one of the patterns is new or changed. A BASE that Git does not know
# selects every part.
changed = $(shell { git diff --name-only '$(BASE)' -- $1 || echo unknown; git ls-files -o --exclude-standard -- $1; } | head -n 1)
quoted  = $(foreach pattern,$1,'$(pattern)')
CHOSEN  = $(foreach part,$(PARTS),$(if $(or $(filter $(part),$(WITH)),$(call changed,$(call quoted,$($(part)_FILES)))),$(part)))

.PHONY: check full foreground background check-tests $(addprefix check-,$(PARTS))

check full: export CHECK_TIMES = $(abspath bin/check-times.txt)
check: ## run what most changes can break, and the parts WITH; "make -k check" goes on after a failure
	$(if $(filter-out $(PARTS),$(WITH)),$(error WITH takes some of: $(PARTS)))
	@$(STEP) --start
	@$(MAKE) foreground background -j 2 RUN='$(strip $(CHOSEN))'; status=$$?; $(STEP) --report && exit $$status

full: ## run the check with every part, and the repetitions; it takes hours
	@$(STEP) --start
	@$(MAKE) foreground background -j 2 RUN='$(PARTS)' && $(STEP) $(MAKE) sweep PART=rest; \
	status=$$?; $(STEP) --report && exit $$status

foreground:
	$(STEP) $(MAKE) build
	if command -v npm >/dev/null; then $(STEP) $(MAKE) example; fi
	$(STEP) $(MAKE) check-tests
	$(if $(RUN),$(MAKE) $(addprefix check-,$(RUN)))

# The tests often wait, so work that only computes runs beside them at the lowest priority.
# "lint" and "assets" install packages into one folder, so they must not run at once.
background:
	$(if $(filter phone stories,$(RUN)),nice -n 19 $(STEP) $(MAKE) phone EXACT=false)
	nice -n 19 $(MAKE) lint BROWSER_TOO=$(filter stories,$(RUN))
	$(STEP) timeout 120 $(MAKE) assets ASSETS=-check

# Ordinary and long tests run in one pass, so that each package is linked once.
check-tests:
	COOP_TEST_SKIP=Repetition,Explorer,Pages,Phone,Stories,Versions \
		$(RUNTESTS) -marks all -packages '$(PACKAGES)' $(TEST) -p 4

MARKED = COOP_TEST_SKIP=Repetition $(STEP) $(RUNTESTS) -marks

check-explorer: ## follow every link and send every form, as each member of several co-ops
	$(MARKED) Explorer $(TEST)

check-pages: ## audit every page in a browser
	$(MARKED) Pages $(TEST) -p 3

check-phone: ## build the phone app, and play one story with it
	$(MARKED) Phone $(TEST)

check-stories: ## play the other stories of phones
	$(MARKED) Stories $(TEST)

check-versions: ## run the program beside the last release, and beside a simulated newer one
	$(MARKED) Versions $(TEST)

check-race: ## test the concurrent packages under the race detector
	$(STEP) $(RUNTESTS) -packages '$(RACY)' $(TEST) $(RACE) -short -p 3

check-small: ## run every other target once, on a small workload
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
	$(STEP) timeout 600 $(MAKE) bench FELT=./crdt/rules/tally:STV BENCH=-small
	$(STEP) timeout 600 $(MAKE) bench-rest REST=./crdt/rules/tally:STV MEASURES= BENCH='-small -runs 2'
	$(STEP) timeout 600 $(MAKE) mutate RULES='^crdt/blob '
	$(STEP) timeout 600 $(MAKE) fuzz FUZZ=1x BELOW=./crdt/record
	$(STEP) timeout 900 $(MAKE) release SYSTEMS="linux/$$($(GO) env GOARCH) phone" FORMATS= EXACT=false OUT=bin/small
	$(STEP) timeout 60 sh -ec 'tar -xf bin/small/coop-*$(VERSION)-linux-*.tar.gz -C $(TRIAL) --strip-components 1; \
		tools/try-installed.sh $(TRIAL)/coop; rm -r $(TRIAL)'
	$(STEP) timeout 600 $(MAKE) screenshots $(FEW_PAGES) SHOTS=bin/small/screenshots
	$(STEP) timeout 600 $(MAKE) axe $(FEW_PAGES) READS=es
	$(STEP) timeout 600 $(MAKE) quick QUICK=./crdt/blob
	$(STEP) timeout 600 $(MAKE) test PACKAGES=./crdt/blob

FEW_PAGES = AREAS=./ui/web/internal/market PAGES=TestPages/photos

# Where "make check-small" installs Coop.
TRIAL = bin/small/installed
