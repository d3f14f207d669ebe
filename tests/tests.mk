# tests.mk - tests of every kind, the demo and the soak. Each but check-quick first installs what it needs (tests/deps).
UNIT_TESTS := $(patsubst tests/unit/%.c,$(B)/unit/%,$(wildcard tests/unit/test_*.c))

# It has the libraries that tests/deps installs.
PYTHON := build/python/bin/python3

FUZZED := $(patsubst tests/fuzz/%.c,%,$(filter-out %/replay.c,$(wildcard tests/fuzz/*.c)))

# Optimising the tests' own code would only lengthen the build.
$(B)/tests/unit/%.o: EXTRA_CFLAGS += -O0 -U_FORTIFY_SOURCE

system-build: all $(B)/player $(B)/tests/mockbroker

tests-build: system-build $(UNIT_TESTS) $(B)/scenario $(FUZZED:%=$(B)/fuzz/%) ## build all test programs

$(B)/unit/%: $(B)/tests/unit/%.o $(filter-out %/main.o,$(START)) $(ARCHIVES)
	$(LINK) -lcmocka

# With FUZZING the fuzzer chooses what it is given, else replay.c.
$(B)/fuzz/%: $(B)/tests/fuzz/%.o $(if $(FUZZING),,$(B)/tests/fuzz/replay.o) $(ARCHIVES)
	$(LINK) $(if $(FUZZING),-fsanitize=fuzzer)

DUMP := $(patsubst %.c,$(B)/%.o,$(wildcard tests/compare/*.c))

$(B)/scenario: $(patsubst %.c,$(B)/%.o,$(wildcard tests/scenario/*.c)) $(DUMP) $(ARCHIVES)
	$(LINK)

$(B)/player: $(B)/tests/year/player.o $(DUMP) $(ARCHIVES)
	$(LINK)

$(B)/tests/mockbroker: $(B)/tests/system/mocks/mockbroker.o
	$(LINK)

$(B)/unit/test_conf_bad: override LDFLAGS += -Wl,--wrap=memory_available_with_threads,--wrap=memory_limit

# SQL statements register themselves, so the query plan tests link every object of the store.
$(B)/tests/statements $(B)/unit/test_store: override LDFLAGS += $(patsubst %.c,$(B)/%.o,$(filter daemon/storage/store/%,$(SOURCES)))

$(B)/tests/statements: $(B)/tests/system/harness/statements.o $(ARCHIVES)
	$(LINK)

# The daemon for a debugger: each function is called where the sources call it.
$(B)/tests/closedloopd: $(START) $(B)/libclosedloop.a
	$(LINK)

check-quick: ## unit tests, each scenario once and the fast lints, in about two minutes after the build; installs nothing
	@tests/check quick

check: ## the main tests, in about seven minutes after make demo; installs what it needs and ends with "N passed, N failed"
	@tests/deps check
	@tests/check main

check-full: ## what check leaves out: the other system tests, random histories, PostgreSQL, ASan and UBSan, samples of make compare and of the repeated passes
	@tests/deps full
	@tests/check full

check-release: ## before a release: all that check-full samples, bare Debian 12 and 13, the package, TSan, make lint, soak, the simulated year, fuzzing
	@tests/deps release
	@tests/check release

check-unit: ## unit tests and scenarios; NAME=test_ladder or NAME=001 for one; SAN=address, undefined or thread
	@tests/deps unit
	@tests/check unit $(SAN:%=SAN=%) $(NAME)

compare: ## give the baseline, or AGAINST=COMMIT, and the working tree the same inputs; EXACT=1 also compares wording and SQL
	@tests/deps quick
	@tests/compare/compare $(AGAINST:%=--against=%) $(if $(filter-out 0,$(EXACT)),--exact) $(if $(filter no,$(INTENDED)),--without-intended) \
	        $(HISTORIES:%=--histories=%) $(NAME)

coverage: ## line coverage of the unit tests and scenarios, in build/coverage/report/index.html
	@tests/deps coverage
	@tests/check coverage

check-system: ## the real daemon against a real Kafka; NAME=test_daemon:test_x for one
	@tests/deps full
	@tests/check system $(NAME)

check-inside: ## check-system with the daemon in its hardened unit; fails if systemd cannot be booted
	@tests/deps full
	@INSIDE=must tests/check system $(NAME)

fuzz: ## fuzz untrusted input; MINUTES=1 (or 1/6) for each parser and for the daemon, NAME=http for one
	@tests/deps fuzz
	@$(MAKE) -s --no-print-directory FUZZING=yes CC=clang SAN=address B=build/fuzzing EXTRA_CFLAGS=-fsanitize=fuzzer-no-link \
	        $(FUZZED:%=build/fuzzing/fuzz/%)
	@for name in $(or $(NAME),$(FUZZED)); do \
	        found=build/fuzzing/found/$$name; mkdir -p $$found; echo "$$name: failing inputs are written to $$found-..."; \
	        build/fuzzing/fuzz/$$name -max_total_time=$$((60 * $(or $(MINUTES),1))) -timeout=10 -rss_limit_mb=1024 -verbosity=0 \
	                -artifact_prefix=$$found- $$found tests/fuzz/$$name || exit 1; done
	@[ -n "$(NAME)" ] || $(MAKE) -s --no-print-directory fuzz-daemon

fuzz-daemon:
	@tests/deps check
	@SEED=$${SEED:-$$RANDOM$$$$} REQUESTS=$$((5000 * $(or $(MINUTES),1))) \
	        tests/check system SAN=address test_strangers:test_what_strangers_make_up_is_answered_and_ends_nothing

soak: ## 24 simulated hours of random faults, then a memory check; MINUTES=24 SEED=N; make check-release runs a minute of it
	@tests/deps check
	@$(MAKE) -s --no-print-directory $(PROGRAMS)
	@CLOSEDLOOPD=$(B)/closedloopd $(PYTHON) tests/system/soak $(if $(MINUTES),--minutes $(MINUTES)) $(if $(SEED),--seed $(SEED))
	@CLOSEDLOOPD=$(B)/closedloopd $(PYTHON) tests/system/soak-memory $(if $(MINUTES),--minutes $(MINUTES))

demo: ## follow one complaint, no Kafka needed; LONG=1 shows more, KEEP=1 leaves it running, MACHINES=3 shows failover
	@tests/deps $(if $(filter-out 1,$(MACHINES)),machines,demo)
	@$(MAKE) -s --no-print-directory QUICK=1 $(PROGRAMS) $(B)/tests/mockbroker $(B)/player
	@exec env CLOSEDLOOPD=$(B)/closedloopd MOCKBROKER=$(B)/tests/mockbroker $(PYTHON) tests/demo/demo $(if $(LONG),--long) \
	        $(if $(KEEP),--keep) $(MACHINES:%=--machines=%)

.PHONY: system-build tests-build compare coverage check-quick check check-full check-release check-unit check-system check-inside fuzz fuzz-daemon soak demo
