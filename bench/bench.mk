# bench.mk - measuring beside bare programs.
BENCH_PROGRAMS := $(addprefix $(B)/bench/,bare_consumer bare_post feed sink)

$(BENCH_PROGRAMS): %: %.o
	$(LINK)

bench: ## measure beside bare programs, in one run; PAGE=1 puts the tables into docs/figures.md and sizing.md
	@tests/deps check
	@$(MAKE) --no-print-directory $(PROGRAMS) $(BENCH_PROGRAMS)
	@bench/run $(if $(PAGE),--page)

.PHONY: bench
