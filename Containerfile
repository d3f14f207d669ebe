# The image of "make image". The build context holds the package, which must be built on the base image's release.
ARG BASE_IMAGE=debian:12-slim
FROM ${BASE_IMAGE}

# The standalone tools keep systemd out of the image. The holiday calendars move, because a mount will hide /etc/closedloop.
RUN --mount=type=bind,target=/mnt set -e; \
    groupadd --gid 10001 closedloop-admin; \
    useradd --uid 10001 --gid 10001 --home-dir /var/lib/closedloop --shell /usr/sbin/nologin closedloop; \
    apt-get -qq update; \
    DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install \
        systemd-standalone-sysusers systemd-standalone-tmpfiles /mnt/closedloopd_*.deb; \
    apt-get clean; rm -rf /var/lib/apt/lists/*; \
    install -d -o 10001 -g 10001 -m 0700 /var/lib/closedloop /run/closedloop; \
    rm -rf /etc/closedloop/credentials; chown 10001:10001 /etc/closedloop; \
    install -d /usr/share/closedloop; mv /etc/closedloop/holidays /usr/share/closedloop/

ENV CREDENTIALS_DIRECTORY=/run/secrets CLOSEDLOOP_CONTAINER=1
USER 10001:10001
EXPOSE 8080 8081 9464
CMD ["closedloopd"]
