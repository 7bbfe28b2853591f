# Yepiao in a container: the program, compiled with its pages, and PostgreSQL's programs for its backups. Built by `docker compose build`,
# which takes the arguments from .env (docs/operate/install.md, "Mirrors").

# All three must be Debian 13, because programs are copied between them and need the same libraries.
ARG NODE_IMAGE=node:26-trixie-slim
ARG RUST_IMAGE=rust:1.100-trixie
ARG DEBIAN_IMAGE=debian:trixie-slim
# Plain http, because the Debian image has no certificates yet. Apt checks the signatures of what it gets.
ARG APT_MIRROR=http://deb.debian.org

FROM ${NODE_IMAGE} AS node

FROM ${RUST_IMAGE} AS build
# build.rs needs Node.js to build the pages (src/web), and Debian's is too old.
COPY --from=node /usr/local /opt/node
ENV PATH=/opt/node/bin:$PATH
ARG APT_MIRROR
RUN sed -i "s|http://deb.debian.org|${APT_MIRROR}|" /etc/apt/sources.list.d/debian.sources \
    && apt-get update && apt-get install -y --no-install-recommends rsync && rm -rf /var/lib/apt/lists/*
WORKDIR /yepiao
# The lock files hold the digest of each library, so a mirror cannot change one.
ARG CRATES_MIRROR=
ARG NPM_MIRROR=https://registry.npmjs.org
ARG BUILD_JOBS=default
# The caches keep downloads and compiled code between builds. Cargo finds changes by modification time, and a new source archive can be
# older than the last build, so rsync compares the contents and gives each changed file the current time.
RUN --mount=type=bind,target=/source \
    --mount=type=cache,id=yepiao-build,target=/yepiao,sharing=locked \
    --mount=type=cache,id=yepiao-crates,target=/usr/local/cargo/registry,sharing=locked \
    rsync --recursive --checksum --delete --exclude=/target /source/ . \
    && if [ -n "${CRATES_MIRROR}" ]; then \
        printf '[source.crates-io]\nreplace-with = "mirror"\n[source.mirror]\nregistry = "%s"\n' "${CRATES_MIRROR}" >> "${CARGO_HOME}/config.toml"; \
    fi \
    && npm_config_registry="${NPM_MIRROR}" CARGO_BUILD_JOBS="${BUILD_JOBS}" cargo build --release --locked --bin yepiao \
    && cp target/release/yepiao /usr/local/bin/

FROM ${DEBIAN_IMAGE}
ARG APT_MIRROR
# pg_dump refuses a server that is newer than itself: the version is that of docker-compose.yml.
RUN sed -i "s|http://deb.debian.org|${APT_MIRROR}|" /etc/apt/sources.list.d/debian.sources \
    && apt-get update && apt-get install -y --no-install-recommends ca-certificates postgresql-client-17 && rm -rf /var/lib/apt/lists/* \
    && useradd --uid 10001 --create-home --home-dir /var/lib/yepiao yepiao \
    && install --directory --owner yepiao --group yepiao --mode 700 /var/lib/yepiao/backups /var/lib/yepiao/scratch
COPY --from=build /usr/local/bin/yepiao /usr/local/bin/
# The checkout's own permissions may not let other users run these.
COPY --chmod=755 ./packaging/prepare-secrets ./packaging/prepare-backups ./packaging/backup-nightly /usr/local/bin/
USER yepiao
WORKDIR /var/lib/yepiao
# Where records are written before they are sent: docker-compose.yml puts a volume there, which takes its owner from here.
ENV MIMALLOC_PURGE_DELAY=0 YEPIAO_LISTEN=0.0.0.0:8080 YEPIAO_LOG_FORMAT=json TMPDIR=/var/lib/yepiao/scratch
EXPOSE 8080
ENTRYPOINT ["yepiao"]
CMD ["serve"]
