# install.mk - installation, the Debian package and the container image. The configuration is in /etc/closedloop whatever the prefix.
prefix ?= /usr
PREFIX ?= $(prefix)
SBINDIR ?= $(PREFIX)/sbin
BINDIR ?= $(PREFIX)/bin
SYSTEMDDIR ?= $(PREFIX)/lib/systemd
UNITDIR ?= $(SYSTEMDDIR)/system
DOCDIR ?= $(PREFIX)/share/doc/closedloop
MANDIR ?= $(PREFIX)/share/man
# "no" leaves /etc/closedloop for "closedloopctl init" to fill.
SAMPLE_CONFIG ?= yes

UNITS := $(notdir $(wildcard systemd/closedloopd*))
HAS_TIMER := $(wildcard $(DESTDIR)$(UNITDIR)/closedloopd-backup.timer)
SYSUSERS := $(DESTDIR)$(PREFIX)/lib/sysusers.d/closedloop.conf
TMPFILES := $(DESTDIR)$(PREFIX)/lib/tmpfiles.d/closedloop.conf
CATALOG := $(DESTDIR)$(SYSTEMDDIR)/catalog/closedloopd.catalog
COMPLETION := $(DESTDIR)$(PREFIX)/share/bash-completion/completions/closedloopctl
DOCS := $(DESTDIR)$(DOCDIR)
SHIPPED := $(DESTDIR)$(PREFIX)/share/closedloop
CONF := $(DESTDIR)/etc/closedloop
PLACED := sed 's|/usr/sbin/|$(SBINDIR)/|; s|/usr/bin/closedloopctl|$(BINDIR)/closedloopctl|; s|/usr/share/doc/closedloop|$(DOCDIR)|g'
IS_LIVE = [ -z "$(DESTDIR)" ] && [ -d /run/systemd/system ] && [ "$$(id -u)" = 0 ]

MAN_PAGES := closedloopd.8 closedloopctl.1 closedloopd.conf.5
SAMPLE := conf/closedloopd.conf conf/*.csv conf/*.d

all: $(addprefix $(B)/man/,$(MAN_PAGES) closedloopctl.bash)

$(B)/man/%: docs/man/%.in $(B)/docs-tables
	$(call STEP,GEN ) mkdir -p $(@D); $(B)/docs-tables expand <$< >$@.new && mv $@.new $@

# $(call install_tree,PATHS,PREFIX TO STRIP,DESTINATION)
install_tree = set -e; for dir in $$(find $(1) -type f -printf '%h/\n' | sort -u); do \
        install -D -m 0644 -t $(3)/$${dir\#$(2)} $$(find $(1) -type f -path "$$dir*" -not -path "$$dir*/*"); done

install: all ## install programs, units, manual and a sample configuration (DESTDIR, prefix, SAMPLE_CONFIG=no)
	install -D -m 0755 -t $(DESTDIR)$(SBINDIR) $(B)/closedloopd
	install -D -m 0755 -t $(DESTDIR)$(BINDIR) $(B)/closedloopctl
	for unit in $(UNITS); do $(PLACED) systemd/$$unit | install -D -m 0644 /dev/stdin $(DESTDIR)$(UNITDIR)/$$unit; done
	$(PLACED) $(B)/closedloopd.catalog | install -D -m 0644 /dev/stdin $(CATALOG)
	install -D -m 0644 systemd/closedloop.sysusers $(SYSUSERS)
	install -D -m 0644 systemd/closedloop.tmpfiles $(TMPFILES)
	install -D -m 0644 $(B)/man/closedloopctl.bash $(COMPLETION)
	ln -sf closedloopctl $(dir $(COMPLETION))closedloopd
	@set -e; for page in $(MAN_PAGES); do \
	        $(PLACED) $(B)/man/$$page | install -D -m 0644 /dev/stdin $(DESTDIR)$(MANDIR)/man$${page##*.}/$$page; done
	@# Pages of an earlier version would otherwise stay.
	@rm -f $(DOCS)/docs/*.md $(DOCS)/docs/*/*.md $(DOCS)/docs/*.png $(DOCS)/docs/*.svg
	install -D -m 0644 -t $(DOCS) README.md
	@$(call install_tree,$(filter-out docs/man,$(wildcard docs/* conf/compose/compose.yaml conf/examples conf/kubernetes conf/presets conf/recipes conf/templates)) $(SAMPLE),,$(DOCS))
	install -D -m 0644 -t $(SHIPPED)/holidays conf/holidays/*.ics
	install -d -m 0750 $(CONF)
	install -d -m 0700 $(CONF)/credentials
	@# An installed calendar may hold the company's own days, so it is never replaced.
	@install -d $(CONF)/holidays && for f in conf/holidays/*; do to=$(CONF)/$${f#conf/}; \
	        if [ ! -e $$to ]; then install -m 0644 $$f $$to; \
	        elif ! cmp -s $$f $$to; then echo "kept $$to; unless you edited it, replace it with $$f"; fi; \
	 done && chmod 0755 $(CONF)/holidays/make
	@if $(IS_LIVE); then systemd-sysusers $(SYSUSERS) && systemd-tmpfiles --create $(TMPFILES) && \
	        systemctl daemon-reload && journalctl --update-catalog; fi
	@# Only the first time, so that a disabled timer stays disabled.
	@if $(IS_LIVE) && [ -z "$(HAS_TIMER)" ]; then systemctl enable --now closedloopd-backup.timer; fi
	@if [ -e $(CONF)/closedloopd.conf ]; then echo "kept $(CONF) as it is"; \
	elif [ "$(SAMPLE_CONFIG)" = no ]; then echo "next: closedloopctl init /etc/closedloop"; \
	else $(call install_tree,$(SAMPLE),conf/,$(CONF)); \
	        echo "next: edit the sample in $(CONF), closedloopd -t, systemctl enable --now closedloopd"; fi

uninstall: ## stop the service and remove the installed files; configuration and data stay
	@# A running daemon would otherwise keep sending notifications until the next boot.
	@for unit in $(UNITS); do if $(IS_LIVE) && [ -e $(UNITDIR)/$$unit ]; then systemctl disable --now $$unit; fi; done
	rm -f $(DESTDIR)$(SBINDIR)/closedloopd $(DESTDIR)$(BINDIR)/closedloopctl $(UNITS:%=$(DESTDIR)$(UNITDIR)/%) $(SYSUSERS) $(TMPFILES) $(CATALOG)
	rm -f $(COMPLETION) $(dir $(COMPLETION))closedloopd $(addprefix $(DESTDIR)$(MANDIR)/man?/,$(MAN_PAGES))
	rm -rf $(DOCS) $(SHIPPED)
	@if $(IS_LIVE); then systemctl daemon-reload; fi

# dpkg-buildpackage cleans its source tree and writes to the parent directory, so it gets a copy. The copy leaves out what an
# installation keeps next to the Compose file: secrets, which may be unreadable too.
deb: ## build the Debian package, build/closedloopd_VERSION_ARCH.deb
	@tests/deps deb
	@[ "$$(dpkg-parsechangelog -S Version)" = $(VERSION) ] || { echo "debian/changelog has no entry for $(VERSION)" >&2; exit 1; }
	rm -rf build/deb build/closedloopd_*.deb
	mkdir -p build/deb/source
	cp -a --parents Makefile README.md bench $(filter-out conf/compose,$(wildcard conf/*)) conf/compose/compose.yaml \
	        daemon debian docs include systemd tests build/deb/source
	cd build/deb/source && env -u MAKEFLAGS -u MFLAGS dpkg-buildpackage --build=binary --no-sign
	cp build/deb/closedloopd_$(VERSION)_*.deb build/

# The package runs only on the release that built it.
BASE_IMAGE ?= $(shell . /etc/os-release; echo $$ID:$$VERSION_ID$$([ $$ID = debian ] && echo -slim))
IMAGE := build/closedloopd_$(VERSION).oci.tar
DOCKER_IMAGE := build/closedloopd.docker.tar

image: deb ## build a container image from the package, build/closedloopd_VERSION.oci.tar (BASE_IMAGE)
	@tests/deps image
	rm -rf build/image $(IMAGE) $(DOCKER_IMAGE)
	mkdir -p build/image/package && cp build/closedloopd_$(VERSION)_*.deb build/image/package/
	buildah build --disable-compression=false --build-arg BASE_IMAGE=$(BASE_IMAGE) --file Containerfile \
	        --build-context package=build/image --tag oci-archive:$(IMAGE):closedloopd:$(VERSION) build/image
	@# Docker cannot load an OCI archive unless it uses containerd's image store.
	id=$$(buildah pull --quiet oci-archive:$(IMAGE)) && buildah push $$id docker-archive:$(DOCKER_IMAGE):closedloopd:latest

.PHONY: install uninstall deb image
