# lint.mk - lint and format. Every step runs, also after one that has found something.
# tests/lint/new-files knows which files are exempt from formatting and static analysis.
LINTED = $(filter $(shell tests/lint/new-files list),$(1))
ANALYZED := $(wildcard $(patsubst %,daemon/*/%/*.c,base text values roster rules case message reply math))

LINT_STEPS := lint-text lint-format lint-scripts lint-cppcheck lint-analyzer lint-warnings lint-unit lint-tidy

lint: ## check compiler warnings, static analysis and project conventions
	@tests/deps lint
	@$(MAKE) --no-print-directory -j1 -k $(LINT_STEPS)

format: ## format the .c files with clang-format, except those that are exempt
	@tests/deps lint
	@tests/lint/new-files clang-format --fix

$(LINT_STEPS): $(B)/templates.h $(B)/languages.h
lint-text: $(PROGRAMS)
	@tests/check lint

lint-format:
	@echo '  LINT format'; tests/lint/new-files clang-format

lint-scripts:
	@echo '  LINT ruff, shellcheck'; tests/lint/new-files ruff && tests/lint/new-files shellcheck

lint-cppcheck:
	@echo '  LINT cppcheck'; echo $(call LINTED,$(MAINS) $(SOURCES)) | xargs -r cppcheck -q --std=c11 --error-exitcode=1 \
	        --enable=warning,performance,portability --suppressions-list=tests/lint/cppcheck-suppressions $(filter -D% -I%,$(OWN_FLAGS))

# -Wno-analyzer-null-argument: that a Text which has a length has data, it does not know.
lint-analyzer:
	@echo '  LINT -fanalyzer'; for file in $(call LINTED,$(ANALYZED)); do gcc $(SOURCE_FLAGS) -O1 -Wall -Werror -Wno-error=deprecated-declarations \
	        -fanalyzer -Wno-analyzer-null-argument -c -o /dev/null $$file || failed=1; done; [ -z "$$failed" ]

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
