# templates.mk - the texts in conf/ and the markup of the pages as C: TEMPLATE_ALERT, TEMPLATE_ALERT_SHARED, ..., PAGE_CASE_HTML, ...
TEMPLATES := $(sort $(wildcard conf/templates/*.mustache))
TRANSLATED := $(sort $(wildcard conf/templates/*/*.mustache))
HTML := daemon/interfaces/pages/html
PAGES := $(sort $(wildcard $(addprefix $(HTML)/,*.html *.css *.json parts/*.html)))
PARTS := $(patsubst $(HTML)/parts/part-%.html,%,$(filter $(HTML)/parts/%,$(PAGES)))
PRESETS := $(sort $(wildcard conf/presets/*.conf))
POLLING := $(sort $(wildcard conf/presets/polling/*.conf))
$(B)/templates.h: $(PRESETS) $(POLLING) $(TEMPLATES) $(TRANSLATED) $(PAGES) conf/templates.mk
	$(call STEP,GEN ) mkdir -p $(@D); text() { \
	  echo "#define $$1_$$(basename $$2 .mustache | tr a-z.- A-Z__) \\"; sed "$$3"'; s/[\\"]/\\&/g; s/.*/        "&'$$4'" \\/' $$2; echo '        ""'; }; \
	  (for file in $(TEMPLATES); do text TEMPLATE $$file 's/^//' '\\n'; done; \
	  echo '#define TRANSLATIONS \'; for file in $(TRANSLATED); do \
	    name=$${file#conf/templates/}; name=$${name%.mustache}; echo "        { \"$${name%/*}\", \"$${name#*/}\", \"\" \\"; \
	    sed 's/[\\"]/\\&/g; s/.*/        "&\\n" \\/' $$file; echo '        "" }, \'; done; echo; \
	  for file in $(PRESETS); do text PRESET $$file 's/^//' '\\n'; done; \
	  for file in $(POLLING); do text POLLING $$file 's/^//' '\\n'; done; \
	  echo '#define PAGE_PART_NAMES $(PARTS:%="%",)'; echo "#define PAGE_PARTS $$(echo $(PARTS:%=PAGE_PART_%_HTML,) | tr a-z- A-Z_)"; \
	  for file in $(PAGES); do text PAGE $$file 's/^ *//' '\\n'; done) > $@.new && mv $@.new $@
