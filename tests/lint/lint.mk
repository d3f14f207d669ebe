# lint.mk - lint and format. Every step runs, also after one that has found something.
# Layout is that of clang-format 14, which Debian 12 has. Others see a few lines differently: where there is no 14, layout is
# not looked at.
CLANG_FORMAT ?= $(or $(shell command -v clang-format-14),clang-format)
FORMATTED := $(MAINS) $(SOURCES) $(wildcard tests/*/*.c bench/*.c)
ANALYZED := $(wildcard $(patsubst %,daemon/*/%/*.c,base text values roster rules case message reply math))

LINT_STEPS := lint-text lint-format lint-cppcheck lint-analyzer lint-warnings lint-unit lint-tidy

lint: ## check compiler warnings, static analysis and project conventions
	@tests/deps lint
	@$(MAKE) --no-print-directory -j1 -k $(LINT_STEPS)

format: ## format the .c files with clang-format
	@tests/deps lint
	$(CLANG_FORMAT) -i $(FORMATTED)

$(LINT_STEPS): $(B)/templates.h $(B)/languages.h
lint-text: $(PROGRAMS)
	@tests/check lint

lint-format:
	@$(CLANG_FORMAT) --version | grep -q 'version 14' || { echo '  LINT format: left out, it needs clang-format 14'; exit 0; }; \
	echo '  LINT format'; for f in $(FORMATTED); do \
	        $(CLANG_FORMAT) --dry-run -Werror $$f 2>/dev/null || { echo "$$f: make format"; failed=1; }; done; [ -z "$$failed" ]

# Suppressed: that it does not try every branch (version 2.17 says so); readdir and the name lookups are called by one thread
# only; a compound literal in "?:" is beyond the parser, and that nothing comes after must(false), which the compilers know.
lint-cppcheck:
	@echo '  LINT cppcheck'; cppcheck -q --std=c11 --enable=warning,performance,portability --error-exitcode=1 \
	        --suppress=normalCheckLevelMaxBranches --suppress=readdirCalled --suppress=getpwuidCalled --suppress=getgrnamCalled --suppress=internalAstError --suppress=missingReturn \
	        $(filter -D% $(INCLUDES) -I$(B),$(SOURCE_FLAGS)) daemon

# -Wno-analyzer-null-argument: that a Text which has a length has data, it does not know.
lint-analyzer: $(ANALYZED:%.c=$(B)/analyzed/%.o)

$(B)/analyzed/%.o: %.c
	@mkdir -p $(@D)
	@echo '  LINT -fanalyzer $<'; gcc $(SOURCE_FLAGS) -O1 -Wall -Werror -fanalyzer -Wno-analyzer-null-argument -MMD -MP -c -o $@ $<

# In folders of their own: what was built without -Werror is not looked at again.
lint-warnings:
	@for cc in gcc clang; do echo "  LINT $$cc"; $(MAKE) --no-print-directory -k CC=$$cc B=build/$$cc LTO= WERROR=-Werror \
	        all tests-build >/dev/null || failed=1; done; [ -z "$$failed" ]

lint-unit: $(PROGRAMS)
	@echo '  LINT unit'; tests/lint/unit $(B)

TIDY_FLAGS = $(SOURCE_FLAGS:-I/%=-isystem /%)
tidy-flags:
	@:$(info $(TIDY_FLAGS))

lint-tidy:
	@echo '  LINT clang-tidy'; tests/lint/tidy -- $(TIDY_FLAGS)

.PHONY: lint format tidy-flags $(LINT_STEPS)
