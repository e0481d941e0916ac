# The steps of "make bench" and "make bench-rest". The Makefile includes this file.

.PHONY: bench bench-rest

# What users feel in a co-op of the usual size, and the comparison with Syncthing. FOLDER:NAME stands for the
# benchmark BenchmarkTargetNAME in that folder.
FELT = ./ui/web:Reads/-usual ./cmd/coop:Reads/-usual ./cmd/internal/host:SampleOpens ./cmd/internal/delegate:Arrival \
	./ui/web:Keystroke ./internal/lab/compat:LiveWriting ./cmd/phone:PhoneStart ./ui/web/internal/orders:CatalogueImport \
	./internal/lab/mesh:ConnectAndPay

# All other benchmarks that have targets, and the folders that measure in a test.
REST = $(filter-out $(FELT),$(shell grep -r '^func BenchmarkTarget' --include='*_test.go' $(SOURCES) | \
	sed -E 's,/[^/]*:func BenchmarkTarget([A-Za-z0-9_]*).*,:\1,'))
MEASURES = ./internal/lab/mesh ./sync/fromhome/rendezvous

# A miss does not stop the other steps. The report at the end fails for it.
bench bench-rest: export CHECK_TIMES = $(abspath bin/$@-times.txt)

bench: ## time what users feel, and compare Coop with Yjs, automerge-repo and Syncthing
	@$(STEP) --start
	-tools/bench.sh '$(FELT)' $(TEST)
	-$(STEP) $(GO) run ./cmd/bench -only idle $(BENCH)
	-GO='$(GO)' $(STEP) cmd/bench/peers/run.sh $(filter -small,$(BENCH))
	@$(STEP) --report

bench-rest: ## run the other benchmarks, which take hours, and draw bin/growth.svg
	@$(STEP) --start
	-$(STEP) $(GO) run ./cmd/bench -plot bin/growth.svg $(BENCH)
	-$(STEP) $(TEST) ./crdt/document -run '^$$' -bench 'Concurrent|Handbook|OldHead|OneMore|Type|Open' -benchmem \
		$(if $(filter -small,$(BENCH)),-short -benchtime 1x,-benchtime 3x)
	-tools/bench.sh '$(REST)' $(TEST)
	-for dir in $(MEASURES); do $(STEP) $(TEST) $$dir -run TestMeasure -count 1 -v -measure; done
	@$(STEP) --report
