# The container image, from a source checkout: docker build -f Containerfile -t closedloopd .  See docs/start/containers.md.
ARG BASE_IMAGE=docker.io/library/debian:13-slim

# "make image" has a package already, and replaces this stage by a directory with --build-context.
FROM ${BASE_IMAGE} AS package
WORKDIR /src
# A layer of its own, which stays cached when only the sources change.
COPY tests/deps tests/packages.txt tests/
RUN tests/deps deb
COPY . .
ARG DEB_BUILD_OPTIONS=""
RUN make deb && mkdir /package && cp build/closedloopd_*.deb /package/

FROM ${BASE_IMAGE}

# A copy, because Docker cannot mount a stage without the buildx plugin.
COPY --from=package /package /tmp/package

# The standalone tools keep systemd out of the image. A mount will hide /etc/closedloop, so only the calendars in /usr/share stay.
RUN set -e; \
    groupadd --gid 10001 closedloop-admin; \
    useradd --uid 10001 --gid 10001 --home-dir /var/lib/closedloop --shell /usr/sbin/nologin closedloop; \
    apt-get -qq update; \
    DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install \
        systemd-standalone-sysusers systemd-standalone-tmpfiles /tmp/package/closedloopd_*.deb; \
    apt-get clean; rm -rf /var/lib/apt/lists/* /tmp/package; \
    install -d -o 10001 -g 10001 -m 0700 /var/lib/closedloop /run/closedloop; \
    rm -rf /etc/closedloop/credentials; chown 10001:10001 /etc/closedloop; \
    mv /etc/closedloop/holidays/make /usr/share/closedloop/holidays/; rm -r /etc/closedloop/holidays

ENV CREDENTIALS_DIRECTORY=/run/secrets CLOSEDLOOP_CONTAINER=1
USER 10001:10001
EXPOSE 8080 8081 9464
CMD ["closedloopd"]
