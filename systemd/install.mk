# install.mk - DESTDIR is for packagers; prefix for programs, unit and documents. The configuration is in /etc/closedloop in
# any case: that is where the programs look for it.
prefix ?= /usr
PREFIX ?= $(prefix)
SBINDIR ?= $(PREFIX)/sbin
BINDIR ?= $(PREFIX)/bin
SYSTEMDDIR ?= $(PREFIX)/lib/systemd
DOCDIR ?= $(PREFIX)/share/doc/closedloop

UNIT := $(DESTDIR)$(SYSTEMDDIR)/system/closedloopd.service
WATCH := $(DESTDIR)$(SYSTEMDDIR)/system/closedloopd-reload
SYSUSERS := $(DESTDIR)$(PREFIX)/lib/sysusers.d/closedloop.conf
TMPFILES := $(DESTDIR)$(PREFIX)/lib/tmpfiles.d/closedloop.conf
CATALOG := $(DESTDIR)$(SYSTEMDDIR)/catalog/closedloopd.catalog
DOCS := $(DESTDIR)$(DOCDIR)
CONF := $(DESTDIR)/etc/closedloop
PLACED := sed 's|/usr/sbin/|$(SBINDIR)/|; s|/usr/bin/closedloopctl|$(BINDIR)/closedloopctl|; s|/usr/share/doc/closedloop|$(DOCDIR)|g'
IS_LIVE = [ -z "$(DESTDIR)" ] && [ -d /run/systemd/system ]

install: $(PROGRAMS) $(B)/closedloopd.catalog ## install programs, unit and a first configuration (DESTDIR, prefix)
	install -D -m 0755 -t $(DESTDIR)$(SBINDIR) $(B)/closedloopd
	install -D -m 0755 -t $(DESTDIR)$(BINDIR) $(B)/closedloopctl
	$(PLACED) systemd/closedloopd.service | install -D -m 0644 /dev/stdin $(UNIT)
	for kind in path service; do $(PLACED) systemd/closedloopd-reload.$$kind | install -m 0644 /dev/stdin $(WATCH).$$kind; done
	$(PLACED) $(B)/closedloopd.catalog | install -D -m 0644 /dev/stdin $(CATALOG)
	install -D -m 0644 systemd/closedloop.sysusers $(SYSUSERS)
	install -D -m 0644 systemd/closedloop.tmpfiles $(TMPFILES)
	@set -e; for file in README.md $$(find docs -type f); do install -D -m 0644 $$file $(DOCS)/$$file; done
	install -d -m 0750 $(CONF)
	install -d -m 0700 $(CONF)/credentials
	@# What an administrator has changed or taken away is theirs: a configuration that is there is left alone.
	@set -e; if [ -e $(CONF)/closedloopd.conf ]; then echo "kept $(CONF) as it is"; else \
	        cd conf; for file in $$(find . -type f -not -path "./receivers/*" -not -path "./examples/*"); do install -D -m 0644 $$file $(CONF)/$$file; done; fi
	@[ -d $(CONF)/holidays ] || install -D -m 0644 -t $(CONF)/holidays conf/holidays/*
	@[ -n "$(DESTDIR)" ] || printf '%s\n' "next: systemd-sysusers && systemd-tmpfiles --create closedloop.conf && \
	systemctl daemon-reload && journalctl --update-catalog" "then: edit $(CONF), closedloopd -t, systemctl enable --now closedloopd"

uninstall: ## stop the service and remove what install put there; configuration and state stay
	@# Without its files it would go on, and tell people, until the next boot.
	@if $(IS_LIVE) && [ -e $(WATCH).path ]; then systemctl disable --now closedloopd-reload.path; fi
	@if $(IS_LIVE) && [ -e $(UNIT) ]; then systemctl disable --now closedloopd; fi
	rm -f $(DESTDIR)$(SBINDIR)/closedloopd $(DESTDIR)$(BINDIR)/closedloopctl $(UNIT) $(WATCH).path $(WATCH).service $(SYSUSERS) $(TMPFILES) $(CATALOG)
	rm -rf $(DOCS)
	@if $(IS_LIVE); then systemctl daemon-reload; fi

.PHONY: install uninstall
