# bench.mk - measuring beside bare programs.
BENCH_PROGRAMS := $(addprefix $(B)/bench/,bare_consumer bare_post feed sink)

$(BENCH_PROGRAMS): %: %.o
	$(LINK)

$(B)/bench/preload.so: bench/sql_counter.c bench/slow_clock.c
	$(call STEP,LINK) mkdir -p $(@D); $(CC) $(SOURCE_FLAGS) $(WARNINGS) $(WERROR) -O2 -fPIC -shared -o $@ $^ -lsqlite3

bench: ## run the benchmarks and their baselines; PAGE=1 writes the results, RESUME=1 continues a run, AGAINST=PROGRAM adds an earlier release, ONLY=PART,...
	@tests/deps bench
	@$(MAKE) --no-print-directory $(BENCH_PROGRAMS) $(B)/bench/preload.so
	@$(MAKE) --no-print-directory B=build/lto LTO=-flto=auto build/lto/closedloopd build/lto/closedloopctl
	@CLOSEDLOOPD=build/lto/closedloopd $(PYTHON) bench/run $(if $(PAGE),--page) $(if $(RESUME),--resume) $(AGAINST:%=--against %) $(ONLY:%=--only %)

.PHONY: bench
