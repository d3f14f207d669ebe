# languages.mk - the translation catalogues, handled by GNU gettext's tools.
CATALOGUES := $(sort $(wildcard conf/languages/*.po))
POT := $(B)/po/closedloopd.pot

$(B)/po/%.mo: conf/languages/%.po
	@mkdir -p $(@D); msgfmt --endianness=little --no-hash -o $@ $<

# The compiled catalogues as C strings: MO_de, ...
$(B)/languages.h: $(CATALOGUES:conf/languages/%.po=$(B)/po/%.mo)
	$(call STEP,GEN ) for file in $^; do echo "static const char MO_$$(basename $$file .mo)[] ="; \
	  od -An -v -tx1 $$file | sed 's/ /\\x/g; s/.*/"&"/'; echo ';'; done > $@.new && mv $@.new $@

# xgettext cannot parse the page templates, so each {=...} is passed as PHRASE() or PHRASES(). It mistakes some placeholders for printf
# formats; those flags are removed, and so is the date.
$(POT):
	@mkdir -p $(@D); grep -ozhP '\{=\K[^}]*' $(filter %.html,$(PAGES)) | sed -z 's/[\\"]/\\&/g; s/\n */\\n/g; s/\(.*\)|\(.*\)/PHRASES("\1", "\2");\n/; /^PHRASES(/!s/.*/PHRASE("&");\n/' | tr -d '\0' | \
	  xgettext -LC --from-code=UTF-8 -k -kPHRASE -kPHRASES:1,2 --no-location -o $@ - $$(find daemon include -name '*.[ch]')
	@sed -i '/^#, .*c-format/d; /^"POT-Creation-Date:/d; /^"Report-Msgid-Bugs-To:/d' $@

# Sorted, so that moving code or markup does not change a catalogue.
$(B)/po/%.po: conf/languages/%.po $(POT)
	@msgmerge --quiet --previous -o $@ $^ && msgattrib --no-obsolete --sort-output --no-wrap -o $@ $@

update-po: $(CATALOGUES:conf/languages/%=$(B)/po/%) ## add new phrases to conf/languages/*.po and remove unused ones
	@for file in $^; do cmp -s $$file conf/languages/$${file##*/} || cp $$file conf/languages/; \
	  msgfmt --statistics --verbose -o /dev/null conf/languages/$${file##*/}; done

# A phrase without a translation is shown in English, so only COMPLETE=1, which make check-release sets, requires all of them.
# msgcmp finds missing and fuzzy translations, grep empty plural forms. msgfmt does not know our placeholders, so %name% is
# checked as Python's %(name)s. The headers omit dates and names on purpose.
lint-po: $(if $(COMPLETE),$(CATALOGUES:conf/languages/%=$(B)/po/%)) ## check the translations; COMPLETE=1 also fails if one is missing
	@for po in $(CATALOGUES); do \
	  if [ -n "$(COMPLETE)" ]; then \
	    cmp -s $$po $(B)/po/$${po##*/} || { echo "$$po is not up to date: run make update-po"; failed=1; continue; }; \
	    msgcmp $$po $(POT) || failed=1; fi; \
	  ! msgattrib --translated --no-fuzzy --no-wrap $$po | grep -H --label=$$po -B2 '^msgstr\[.\] ""$$' || failed=1; \
	  said=$$(sed -E 's/%(\w+)%/%(\1)s/g; s/^$$/#, python-format/' $$po | msgfmt --check -o /dev/null - 2>&1) || failed=1; \
	  echo "$$said" | sed -n "/warning: header field/d; s|^<stdin>|$$po|p"; done; [ -z "$$failed" ]

.PHONY: $(POT) update-po lint-po
