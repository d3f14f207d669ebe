# closedloopd. `make help` lists the targets. CC, CFLAGS, CPPFLAGS, LDFLAGS, DESTDIR and prefix count as everywhere;
# WERROR=-Werror is what our own checks build with. V=1 shows the commands.
VERSION := 0.9.0
SAN ?=
# Each sanitizer, and the variants "debug" and "coverage", have a build folder of their own.
VARIANT := $(SAN)
B := build$(if $(VARIANT),/$(VARIANT))
CFLAGS_debug := -O0 -g3
CFLAGS_coverage := -O0 -g1
CFLAGS_release := -O2 -g -D_FORTIFY_SOURCE=3
# The demo and the tests set QUICK=1, which halves the build time. They reuse an optimised build if there is one.
# The macro only marks the build in the flags file.
CFLAGS_quick := -Og -g1 -D_FORTIFY_SOURCE=3 -DCLOSEDLOOP_QUICK
CFLAGS_sanitized := $(if $(QUICK),-Og,-O1) -g1
LAST_FLAGS := $(file <$(B)/flags)
PROFILE := $(if $(QUICK),$(if $(findstring $(CFLAGS_release),$(LAST_FLAGS)),release,quick),release)
CFLAGS ?= $(or $(CFLAGS_$(VARIANT)),$(if $(SAN),$(CFLAGS_sanitized),$(CFLAGS_$(PROFILE))))

# Build in parallel unless the caller passes -j. "make clean all" must stay sequential.
ifeq ($(MAKELEVEL)$(filter clean,$(MAKECMDGOALS)),0)
MAKEFLAGS += -j$(shell nproc)
endif

# Trying the built-in rules on every header would take most of a run that has nothing to do.
MAKEFLAGS += --no-builtin-rules

# Link-time optimisation saves 4 % of the CPU per response and doubles the build time. Packages and benchmarks set LTO=-flto=auto.
LTO ?=
INSTRUMENT := $(if $(SAN),-fsanitize=$(SAN)) $(if $(filter coverage,$(VARIANT)),--coverage -fprofile-update=atomic)
# A function that a newer library deprecates still works, so that warning is never an error.
WARNINGS := -Wall -Wextra -Wconversion -Wshadow -Wswitch-enum -Wvla -Wmissing-prototypes -Wcast-qual -Wwrite-strings \
        -Wno-missing-field-initializers -Wno-error=deprecated-declarations

# Libraries are looked for once, and only if something is compiled.
LIBRARIES := $(shell awk -F'|' '{ sub(/ >= .*/, "", $$3); print $$3 }' tests/packages.txt)
UNMET = $(shell awk -F'|' '$$3 ~ / >= / { n = split($$3, word, " "); print word[n - 2], word[n], $$2 }' tests/packages.txt | \
        while read -r name oldest package; do pkg-config --atleast-version=$$oldest $$name || \
        echo "$$name $$oldest or newer ($$package), found $$(pkg-config --modversion $$name 2>/dev/null || echo none);"; done)
LIB_CHECK = $(if $(1),$(error closedloopd needs $(1) see "Supported systems" in docs/start/getting-started.md, or run tests/deps build))
LIB_CFLAGS = $(call LIB_CHECK,$(UNMET))$(eval LIB_CFLAGS := $$(shell pkg-config --cflags $$(filter-out -l%,$$(LIBRARIES))))$(LIB_CFLAGS)
LIB_LDLIBS = $(eval LIB_LDLIBS := $$(shell pkg-config --libs $$(filter-out -l%,$$(LIBRARIES))) $$(filter -l%,$$(LIBRARIES)) -lm -lpthread)$(LIB_LDLIBS)

# One -I for each group of modules, so that an #include names only the module: "case/case.h".
INCLUDES := $(addprefix -I,include $(filter-out include/service,$(wildcard include/*)))

# Ours come first, so that what a packager says counts. gnu2x is C23, under the name that Debian 12's compilers also know.
OWN_FLAGS := -std=gnu2x -D_GNU_SOURCE -DCLOSEDLOOP_VERSION='"$(VERSION)"' $(INCLUDES) -I$(B)
SOURCE_FLAGS = $(OWN_FLAGS) $(LIB_CFLAGS)
CODE_FLAGS = $(WARNINGS) -fPIE -fno-plt -fstack-protector-strong -fstack-clash-protection $(LTO) $(INSTRUMENT) \
        $(if $(SAN),-fno-omit-frame-pointer -fno-sanitize-recover=all -DCLOSEDLOOP_SANITIZED) $(CPPFLAGS) $(CFLAGS) $(EXTRA_CFLAGS)
COMPILE = $(CC) $(SOURCE_FLAGS) $(WERROR) $(CODE_FLAGS)
LINK = $(call STEP,LINK) mkdir -p $(@D); \
        $(CC) -pie -Wl,-z,relro,-z,now $(INSTRUMENT) $(LTO) $(LDFLAGS) -o $@ $^ $(filter-out $(UNLINKED),$(LIB_LDLIBS))

# A terminal gets a line for each file, and a log one for every hundred. STEPS has a word for each file so far.
STEPS :=
PROGRESS = $(eval STEPS += .)$(if $(filter 1 %00,$(words $(STEPS))),echo '  building file $(words $(STEPS)): $@';)
STEP = $(if $(filter 1,$(V)),,@$(if $(MAKE_TERMOUT),echo '  $(1) $@';,$(PROGRESS)))
QUOTED = '$(subst ','\'',$(1))'

MAINS := daemon/main.c daemon/tool/ctl/closedloopctl.c
SOURCES := $(filter-out $(MAINS),$(sort $(shell find daemon -name '*.c')))
PROGRAMS := $(B)/closedloopd $(B)/closedloopctl
START := $(B)/daemon/main.o $(if $(filter thread,$(SAN)),$(B)/tests/tsan/threads.o)

all: $(PROGRAMS) $(B)/closedloopd.catalog ## build closedloopd and closedloopctl

debug: ## build both programs without optimisation, in build/debug
	@$(MAKE) --no-print-directory VARIANT=debug build/debug/closedloopd build/debug/closedloopctl

# All objects depend on a file that holds the flags, which is rewritten only when they change. A plain "make install" installs what
# was built, with whatever flags, unless that was a quick build.
FLAGS := $(strip $(CC) $(OWN_FLAGS) $(CODE_FLAGS) $(LDFLAGS))
ARE_FLAGS_GIVEN := $(filter command environment,$(foreach name,CC CFLAGS CPPFLAGS LDFLAGS LTO,$(origin $(name))))
REPLACES_QUICK := $(if $(QUICK),,$(filter -DCLOSEDLOOP_QUICK,$(LAST_FLAGS)))
ifneq ($(FLAGS),$(LAST_FLAGS))
$(B)/flags: $(if $(ARE_FLAGS_GIVEN)$(REPLACES_QUICK)$(filter-out install,$(or $(MAKECMDGOALS),all)),FORCE)
endif
$(B)/flags:
	@mkdir -p $(@D); printf '%s\n' $(call QUOTED,$(FLAGS)) >$@

# WERROR is not in that file, or alternating "make" and "make check" would rebuild everything. Instead, an object that was built
# without it keeps the compiler's warnings, if there were any, and only such objects are compiled again with it.
$(B)/%.o: %.c $(B)/flags
	$(call STEP,CC  ) mkdir -p $(@D); $(COMPILE) $(if $(MAKE_TERMERR),-fdiagnostics-color) -MMD -MP -c -o $@ $< 2>$@.warnings; \
	  status=$$?; [ ! -s $@.warnings ] || cat $@.warnings >&2; $(if $(WERROR),[ $$status != 0 ] || : >$@.warnings;) exit $$status

$(basename $(if $(WERROR),$(shell find $(addprefix $(B)/,daemon tests bench) -name '*.warnings' ! -empty 2>/dev/null))): FORCE

# LIBLINEAR is loaded at run time, by the name of the version whose header is compiled against.
LIBLINEAR = -DLIBLINEAR_SONAME='"$(shell objdump -p $$($(CC) -print-file-name=liblinear.so) | sed -n 's/^ *SONAME *//p')"'
$(B)/daemon/tool/training/regression.o: SOURCE_FLAGS += $(LIBLINEAR)

# The daemon does not link the archive of daemon/tool, so it cannot come to depend on it. The other programs link both.
ARCHIVES := $(B)/libtool.a $(B)/libclosedloop.a
$(B)/libtool.a: $(patsubst %.c,$(B)/%.o,$(filter daemon/tool/%,$(SOURCES)))
$(B)/libclosedloop.a: $(patsubst %.c,$(B)/%.o,$(filter-out daemon/tool/%,$(SOURCES)))
$(ARCHIVES):
	$(call STEP,AR  ) rm -f $@; ar rcs $@ $^

# Only closedloopctl reads workbooks.
$(B)/closedloopd: UNLINKED := -lzip -lexpat
$(B)/closedloopd: $(START) $(B)/libclosedloop.a
	$(LINK)

$(B)/closedloopctl: $(B)/daemon/tool/ctl/closedloopctl.o $(ARCHIVES)
	$(LINK)

# The dependency files record which objects include the generated headers.
$(SOURCES:%.c=$(B)/%.o): | $(B)/templates.h $(B)/languages.h

# Tables of the documentation, and what `journalctl -x` says under each message.
$(B)/docs-tables: $(patsubst %.c,$(B)/%.o,$(wildcard tests/docs/*.c)) $(ARCHIVES)
	$(LINK)

$(B)/closedloopd.catalog: $(B)/docs-tables
	$(call STEP,GEN ) $< catalog >$@.new && mv $@.new $@

compile_commands.json: $(B)/templates.h $(B)/languages.h FORCE ## write the compilation database for clangd and other tools
	@command=$(call QUOTED,$(subst ",\",$(subst \,\\,$(COMPILE) $(LIBLINEAR)))); find daemon tests bench -name '*.c' | sort | \
	  while read -r file; do printf '{"directory": "%s", "file": "%s", "command": "%s -c %s"}\n' "$$PWD" $$file "$$command" $$file; done | \
	  sed '1s/^/[/; $$!s/$$/,/; $$s/$$/]/' >$@

clean: ## remove build output
	rm -rf build compile_commands.json

help: ## list the targets
	@sed -n 's/^\([a-z_.-]*\):.*## \(.*\)/  \1\t\2/p' $(filter-out %.d,$(MAKEFILE_LIST)) | expand -t 25

include conf/templates.mk conf/languages/languages.mk systemd/install.mk tests/tests.mk tests/lint/lint.mk bench/bench.mk

.PHONY: all debug clean help FORCE
.SECONDARY:
-include $(shell find $(addprefix $(B)/,daemon tests bench) -name '*.d' 2>/dev/null)
