# closedloopd. `make help` lists the targets. CC, CFLAGS, CPPFLAGS, LDFLAGS, DESTDIR and prefix count as everywhere;
# WERROR=-Werror is what our own checks build with. V=1 shows the commands.
VERSION := 0.4.0
SAN ?=
B := build$(if $(SAN),/$(SAN))
CFLAGS ?= $(if $(SAN),-O1 -g1,-O2 -g -D_FORTIFY_SOURCE=3)

# Build in parallel unless the caller passes -j. "make clean all" must stay sequential.
ifeq ($(MAKELEVEL)$(filter clean,$(MAKECMDGOALS)),0)
MAKEFLAGS += -j$(shell nproc)
endif

# Link-time optimisation saves 4 % of the CPU per response and doubles the build time. Packages and benchmarks set LTO=-flto=auto.
LTO ?=
SANITIZE := $(if $(SAN),-fsanitize=$(SAN))
WARNINGS := -Wall -Wextra -Wconversion -Wshadow -Wswitch-enum -Wvla -Wmissing-prototypes -Wcast-qual -Wwrite-strings -Wno-missing-field-initializers

# Libraries are looked for once, and only if something is compiled.
LIBRARIES := $(shell awk -F'|' '{ sub(/ >= .*/, "", $$3); print $$3 }' tests/packages.txt)
UNMET = $(shell awk -F'|' '$$3 ~ / >= / { n = split($$3, word, " "); print word[n - 2], word[n], $$2 }' tests/packages.txt | \
        while read -r name oldest package; do pkg-config --atleast-version=$$oldest $$name || \
        echo "$$name $$oldest or newer ($$package), found $$(pkg-config --modversion $$name 2>/dev/null || echo none);"; done)
LIB_CHECK = $(if $(1),$(error closedloopd needs $(1) see "Supported systems" in README.md, or run tests/deps build))
LIB_CFLAGS = $(call LIB_CHECK,$(UNMET))$(eval LIB_CFLAGS := $$(shell pkg-config --cflags $$(filter-out -l%,$$(LIBRARIES))))$(LIB_CFLAGS)
LIB_LDLIBS = $(eval LIB_LDLIBS := $$(shell pkg-config --libs $$(filter-out -l%,$$(LIBRARIES))) $$(filter -l%,$$(LIBRARIES)) -lm -lpthread)$(LIB_LDLIBS)

# One -I for each group of modules, so that an #include names only the module: "case/case.h".
INCLUDES := $(addprefix -I,include $(filter-out include/service,$(wildcard include/*)))

# Ours come first, so that what a packager says counts.
SOURCE_FLAGS = -std=gnu11 -D_GNU_SOURCE -DCLOSEDLOOP_VERSION='"$(VERSION)"' $(INCLUDES) -I$(B) $(LIB_CFLAGS)
COMPILE = $(CC) $(SOURCE_FLAGS) $(WARNINGS) $(WERROR) -fPIE -fno-plt -fstack-protector-strong -fstack-clash-protection $(LTO) -MMD -MP \
        $(if $(SAN),$(SANITIZE) -fno-omit-frame-pointer -fno-sanitize-recover=all -DCLOSEDLOOP_SANITIZED) $(CPPFLAGS) $(CFLAGS) $(EXTRA_CFLAGS)
STEP = $(if $(filter 1,$(V)),,@echo '  $(1) $@';)
LINK = $(call STEP,LINK) mkdir -p $(@D); \
        $(CC) -pie -Wl,-z,relro,-z,now $(SANITIZE) $(LTO) $(LDFLAGS) -o $@ $^ $(filter-out $(UNLINKED),$(LIB_LDLIBS))

MAINS := daemon/main.c daemon/interfaces/ctl/closedloopctl.c
SOURCES := $(filter-out $(MAINS),$(sort $(shell find daemon -name '*.c')))
PROGRAMS := $(B)/closedloopd $(B)/closedloopctl
START := $(B)/daemon/main.o $(if $(filter thread,$(SAN)),$(B)/tests/tsan/threads.o)

all: $(PROGRAMS) $(B)/closedloopd.catalog ## build closedloopd and closedloopctl

# The Makefile has the version and the include paths: after a change of these, the dependency files are out of date.
$(B)/%.o: %.c Makefile
	$(call STEP,CC  ) mkdir -p $(@D); $(COMPILE) -c -o $@ $<

# LIBLINEAR is loaded at run time, by the name of the version whose header is compiled against.
$(B)/daemon/analysis/training/regression.o: SOURCE_FLAGS += \
        -DLIBLINEAR_SONAME='"$(shell objdump -p $$($(CC) -print-file-name=liblinear.so) | sed -n 's/^ *SONAME *//p')"'

$(B)/libclosedloop.a: $(SOURCES:%.c=$(B)/%.o)
	$(call STEP,AR  ) rm -f $@; ar rcs $@ $^

# Only closedloopctl reads workbooks.
$(B)/closedloopd: UNLINKED := -lzip -lexpat
$(B)/closedloopd: $(START) $(B)/libclosedloop.a
	$(LINK)

$(B)/closedloopctl: $(B)/daemon/interfaces/ctl/closedloopctl.o $(B)/libclosedloop.a
	$(LINK)

# Texts in conf/ as C: TEMPLATE_ALERT, TEMPLATE_ALERT_SHARED, ..., PAGE_CASE_HTML, ...
TEMPLATES := $(sort $(wildcard conf/templates/*.mustache))
TRANSLATED := $(sort $(wildcard conf/templates/*/*.mustache))
PAGES := $(sort $(wildcard conf/pages/*.html conf/pages/*.css conf/pages/*.json))
PARTS := $(patsubst conf/pages/part-%.html,%,$(filter conf/pages/part-%.html,$(PAGES)))
PRESETS := $(sort $(wildcard conf/presets/*.conf))
$(B)/templates.h: $(PRESETS) $(TEMPLATES) $(TRANSLATED) $(PAGES) Makefile
	$(call STEP,GEN ) mkdir -p $(@D); text() { \
	  echo "#define $$1_$$(basename $$2 .mustache | tr a-z.- A-Z__) \\"; sed "$$3"'; s/[\\"]/\\&/g; s/.*/        "&'$$4'" \\/' $$2; echo '        ""'; }; \
	  (for file in $(TEMPLATES); do text TEMPLATE $$file 's/^//' '\\n'; done; \
	  echo '#define TRANSLATIONS \'; for file in $(TRANSLATED); do \
	    echo "        { \"$$(basename $$(dirname $$file))\", \"$$(basename $$file .mustache)\", \"\" \\"; \
	    sed 's/[\\"]/\\&/g; s/.*/        "&\\n" \\/' $$file; echo '        "" }, \'; done; echo; \
	  for file in $(PRESETS); do text PRESET $$file 's/^//' '\\n'; done; \
	  echo '#define PAGE_PART_NAMES $(PARTS:%="%",)'; echo "#define PAGE_PARTS $$(echo $(PARTS:%=PAGE_PART_%_HTML,) | tr a-z- A-Z_)"; \
	  for file in $(PAGES); do text PAGE $$file 's/^ *//' '\\n'; done) > $@.new && mv $@.new $@

# The dependency files record which objects include the generated headers.
$(SOURCES:%.c=$(B)/%.o): | $(B)/templates.h $(B)/languages.h

# Tables of the documentation, and what `journalctl -x` says under each message.
$(B)/docs-tables: $(patsubst %.c,$(B)/%.o,$(wildcard tests/docs/*.c)) $(B)/libclosedloop.a
	$(LINK)

$(B)/closedloopd.catalog: $(B)/docs-tables
	$(call STEP,GEN ) $< catalog >$@.new && mv $@.new $@

clean: ## remove build output
	rm -rf build

help: ## list the targets
	@sed -n 's/^\([a-z-]*\):.*## \(.*\)/  \1\t\2/p' $(filter-out %.d,$(MAKEFILE_LIST)) | expand -t 20

include conf/languages/languages.mk systemd/install.mk tests/tests.mk tests/lint/lint.mk bench/bench.mk

.PHONY: all clean help
.SECONDARY:
-include $(shell find $(addprefix $(B)/,daemon tests bench analyzed) -name '*.d' 2>/dev/null)
