# lint.mk - lint and format. Every step runs, also after one that has found something.
# tests/lint/new-files knows which files are exempt from clang-format, clang-tidy, ruff and shellcheck.
ANALYZED := $(wildcard $(patsubst %,daemon/*/%/*.c,base text values roster rules case message reply math))

LINT_STEPS := lint-text lint-format lint-scripts lint-cppcheck lint-analyzer lint-warnings lint-unit lint-tidy

lint: ## check compiler warnings, static analysis and project conventions
	@tests/deps lint
	@$(MAKE) --no-print-directory -j1 -k $(LINT_STEPS)

format: ## format the .c files with clang-format, except those that are exempt
	@tests/deps lint
	@tests/lint/new-files clang-format --fix

$(LINT_STEPS) $(ANALYZED:%.c=$(B)/analyzed/%.o): | $(B)/templates.h $(B)/languages.h
lint-text: $(PROGRAMS)
	@tests/check lint

lint-format:
	@echo '  LINT format'; tests/lint/new-files clang-format

lint-scripts:
	@echo '  LINT ruff, shellcheck'; tests/lint/new-files ruff && tests/lint/new-files shellcheck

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
	@echo '  LINT -fanalyzer $<'; gcc $(SOURCE_FLAGS) -O1 -Wall -Werror -Wno-error=deprecated-declarations -fanalyzer -Wno-analyzer-null-argument -MMD -MP -c -o $@ $<

# In folders of their own: what was built without -Werror is not looked at again.
lint-warnings:
	@for cc in gcc clang; do echo "  LINT $$cc"; $(MAKE) --no-print-directory -k CC=$$cc B=build/$$cc LTO= WERROR=-Werror \
	        all tests-build >/dev/null || failed=1; done; [ -z "$$failed" ]

lint-unit: $(PROGRAMS)
	@echo '  LINT unit'; tests/lint/unit $(B)

TIDY_FLAGS = $(SOURCE_FLAGS:-I/%=-isystem /%)
tidy-flags: $(B)/templates.h $(B)/languages.h
	@:$(info $(TIDY_FLAGS))

lint-tidy:
	@echo '  LINT clang-tidy'; tests/lint/new-files clang-tidy

.PHONY: lint format tidy-flags $(LINT_STEPS)
