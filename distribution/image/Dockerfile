# Orca with a JVM of its own. The context is made by distribution/image/build.
# The base needs glibc, bash and coreutils: a small Debian has them, and is what scanners know and people patch.
ARG BASE=debian:bookworm-slim
FROM ${BASE} AS base
# The Redis is for runs that bring their own. The base may have it already, where no repository can be reached.
RUN command -v redis-server || { apt-get update && apt-get install --yes --no-install-recommends redis-server; }
# What nothing in the container uses, which is half of it. What is left is listed for scanners as Debian lists it.
# Of the documentation, each package's licence stays.
RUN rm -f /var/lib/dpkg/info/*.prerm /var/lib/dpkg/info/*.postrm \
    && find /usr/share/doc -type f ! -name copyright -delete \
    && dpkg --purge --force-all adduser apt bsdutils debconf debian-archive-keyring debianutils diffutils e2fsprogs findutils \
      gpgv gzip libapt-pkg6.0 libblkid1 libdb5.3 libext2fs2 libgnutls30 libhogweed6 libmount1 libnettle8 libp11-kit0 \
      libpam-modules libpam-runtime libsemanage2 libsepol2 libsmartcols1 libudev1 libunistring2 login logsave mawk mount \
      ncurses-bin passwd perl-base sysvinit-utils tzdata util-linux util-linux-extra dpkg >/dev/null 2>&1 \
    && rm -rf /usr/lib/*/gconv /usr/share/man /usr/share/locale /usr/share/zoneinfo /var/cache /var/lib/apt \
      /var/lib/dpkg/info/*.symbols /usr/bin/redis-benchmark /usr/bin/redis-check-aof

FROM scratch
COPY --from=base / /

ARG VERSION=unknown
ARG REVISION=unknown
ARG CREATED=1970-01-01T00:00:00Z
LABEL org.opencontainers.image.title="Orca" \
      org.opencontainers.image.description="Runs load tests that are written in plain Java, on one or many machines." \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}" \
      org.opencontainers.image.created="${CREATED}"

# /opt/orca, and /runs, where all is written that lasts: results and the local Maven repository. Everybody may
# write there, so that any user's number may run it.
COPY root /
ENV HOME=/runs PATH=/opt/orca:/opt/orca/jre/bin:/usr/bin:/bin
WORKDIR /runs
VOLUME /runs

# By number, so that Kubernetes sees that it is not root.
USER 10001:10001
HEALTHCHECK --interval=5s --timeout=3s --start-period=20s --retries=4 CMD ["/opt/orca/healthy"]
ENTRYPOINT ["/opt/orca/entrypoint"]
CMD ["--help"]
