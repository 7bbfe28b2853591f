# Stand-ins for the five official images. They imitate only what Yepiao relies on.

FROM yepiao-debian AS debian
# The local mirror is unsigned. Its packages were verified when they were downloaded.
RUN rm -f /etc/apt/sources.list /etc/apt/apt.conf.d/*mmdebstrap \
    && printf 'Types: deb\nURIs: http://deb.debian.org/debian\nSuites: ./\nTrusted: yes\n' > /etc/apt/sources.list.d/debian.sources \
    && echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/unsafe-io

FROM yepiao-debian AS node
RUN ln -s /usr/bin/true /usr/local/bin/node && ln -s node /usr/local/bin/npm

FROM debian AS rust
COPY yepiao /opt/
COPY --chmod=755 cargo /usr/local/bin/

FROM yepiao-postgres AS postgres
ENV PGDATA=/var/lib/postgresql/data PATH=/usr/lib/postgresql/17/bin:$PATH
COPY --chmod=755 start-postgres /usr/local/bin/
STOPSIGNAL SIGINT
CMD ["start-postgres"]

FROM yepiao-debian AS caddy
COPY caddy /usr/local/bin/
ENV XDG_DATA_HOME=/data
CMD ["caddy", "run", "--config", "/etc/caddy/Caddyfile", "--adapter", "caddyfile"]
