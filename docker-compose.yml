# Yepiao for production: PostgreSQL, two instances, a nightly backup, and a proxy that gets its own certificates.
# `docker compose up` serves http://localhost:8080 to this machine only. To go public, set YEPIAO_HOST in .env (see .env.example).
# First start, backup and upgrade: docs/operate/install.md, "Containers".

# Docker keeps all that a container prints, unless it is told otherwise. This is 200 MB for each.
x-logging: &logging
  driver: json-file
  options: { max-size: 20m, max-file: "10" }

x-container: &container
  logging: *logging
  image: yepiao
  # yepiao-1 builds the image for all. An image of this name on a registry would be a stranger's.
  pull_policy: never
  restart: unless-stopped
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-database: &database
  # The network between the containers is private, and this database has no certificate.
  YEPIAO_DATABASE: postgres://yepiao@database:5432/yepiao?sslmode=disable
  PGPASSFILE: /run/yepiao/pgpass
  YEPIAO_BACKUP_DIR: /var/lib/yepiao/backups
  # A variable without a value is taken from .env. If it is not there, the program's default holds.
  YEPIAO_BACKUP_KEEP:
  YEPIAO_LANG:

x-yepiao: &yepiao
  <<: *container
  environment:
    <<: *database
    YEPIAO_LISTEN: 0.0.0.0:8080
    YEPIAO_PUBLIC_URL: http${YEPIAO_HOST:+s}://${YEPIAO_HOST:-localhost:${YEPIAO_PORT:-8080}}
    YEPIAO_SECRETS_FILE: /run/yepiao/yepiao.toml
    YEPIAO_ADMIN_COMMAND: docker compose exec yepiao-1 yepiao
    # Paths inside the container. Mount each file in docker-compose.override.yml, e.g. "./holidays.toml:/etc/yepiao/holidays.toml:ro".
    YEPIAO_HOLIDAYS:
    YEPIAO_HTTPS_CA_FILE:
    # The proxy adds the caller's address to X-Forwarded-For; without it all owners would share one limit.
    YEPIAO_PROXIES: "1"
    YEPIAO_LOG_FORMAT: ${YEPIAO_LOG_FORMAT:-json}
    YEPIAO_LOG:
    YEPIAO_REPLICATION:
    YEPIAO_CORS_ORIGINS:
    # Quotas and limits (docs/operate/configuration.md).
    YEPIAO_SMS_PER_DAY:
    YEPIAO_SMS_PER_ESTATE:
    YEPIAO_SMS_PER_ADDRESS:
    YEPIAO_SMS_CALLS:
    YEPIAO_ESTATE_MIB:
    YEPIAO_DATABASE_MIB:
    YEPIAO_CACHE_MIB:
    YEPIAO_CONNECTIONS:
    YEPIAO_RATE_ADDRESS:
    YEPIAO_RATE_ACCOUNT:
    YEPIAO_RATE_ATTEMPTS:
    # Who runs the service, and the site's registrations: for the foot of each page and for /privacy.
    YEPIAO_OPERATOR:
    YEPIAO_OPERATOR_CONTACT:
    YEPIAO_ICP:
    YEPIAO_POLICE_NUMBER:
    # Messages to phones (docs/operate/sms.md). Without a provider or an address none are sent. A provider's keys are in secrets/yepiao.toml.
    YEPIAO_SMS_PROVIDER:
    YEPIAO_SMS_SIGNATURE: ${YEPIAO_SMS_SIGNATURE:-业主大会}
    YEPIAO_SMS_TEMPLATES: ${YEPIAO_SMS_TEMPLATES:-4}
    YEPIAO_SMS_TEMPLATE_IDS:
    YEPIAO_SMS_APP_ID:
    YEPIAO_SMS_REGION:
    YEPIAO_SMS_ENDPOINT:
    YEPIAO_SMS_URL:
    YEPIAO_SMS_CA_FILE:
    # Where owners prove who they are at a real-name service (docs/operate/gateways.md); without an address nobody is sent to one.
    YEPIAO_IDENTITY_URL:
    # The robot of a group chat that is told of trouble (docs/operate/monitoring.md, "Alerts").
    YEPIAO_ALERT_URL:
    # A time-stamp authority by RFC 3161 (docs/spec/stamps.md); without an address nothing is stamped.
    YEPIAO_TSA_URL:
  volumes:
    # Records and archives are written here before they are sent, some hundred megabytes for a large poll: on a disk (TMPDIR of the image),
    # not in memory as /tmp is. The files have no names, so nothing is left of them when an instance stops or dies, and both can share it.
    - &scratch scratch:/var/lib/yepiao/scratch
    # Backups and checkpoints go to a folder of this machine, because `down --volumes` would delete a volume together with the database.
    - &backups ${YEPIAO_BACKUP_DIR:-./backups}:/var/lib/yepiao/backups
    # Compose's own `secrets` must exist before any container starts, so `init` could not create them.
    - &secrets ./secrets:/run/yepiao:ro
  depends_on:
    database: { condition: service_healthy }
  healthcheck:
    test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET /health/ready HTTP/1.0\\r\\n\\r\\n' >&3 && grep -q '^HTTP/1.. 200' <&3"]
    interval: 10s
    timeout: 5s
    start_period: 10s
  # Requests under way are finished before it ends.
  stop_grace_period: 30s

services:
  # Creates the secrets and the backup folder of a new installation, and exits.
  init:
    <<: *container
    restart: "no"
    user: root
    cap_add: [CHOWN, DAC_OVERRIDE, FOWNER]
    network_mode: none
    entrypoint: [sh, -c, "prepare-secrets /run/yepiao /database yepiao yepiao && prepare-backups /backups /backup-volume yepiao"]
    # A folder that .env names is left alone: if it were made writable, nobody would notice that its disk is not mounted.
    volumes: ["./secrets:/run/yepiao", "database:/database:ro", "./backups:/backups", "backups:/backup-volume"]

  yepiao-1:
    <<: *yepiao
    build:
      context: .
      args:
        NODE_IMAGE: ${IMAGE_MIRROR:-docker.io/library}/node:26-trixie-slim
        RUST_IMAGE: ${IMAGE_MIRROR:-docker.io/library}/rust:1.100-trixie
        DEBIAN_IMAGE: ${IMAGE_MIRROR:-docker.io/library}/debian:trixie-slim
        APT_MIRROR:
        CRATES_MIRROR:
        NPM_MIRROR:
        BUILD_JOBS:
  yepiao-2: *yepiao

  backup:
    <<: *container
    entrypoint: [backup-nightly]
    environment: *database
    volumes:
      - *scratch
      - *backups
      - *secrets
      # Only the instances need the keys that decrypt personal data.
      - &hide-keys /dev/null:/run/yepiao/yepiao.toml:ro
    # An instance makes the tables.
    depends_on:
      yepiao-1: { condition: service_healthy }
    healthcheck:
      # Until a database is used, its backup has another name.
      test: [CMD, bash, -c, "find /var/lib/yepiao/backups/{yepiao-auto,unused}-*Z.dump -mtime -2 2> /dev/null | grep -q ."]
      interval: 10s
      start_period: 10m

  database:
    image: ${IMAGE_MIRROR:-docker.io/library}/postgres:17-trixie
    logging: *logging
    restart: unless-stopped
    environment:
      POSTGRES_USER: yepiao
      POSTGRES_DB: yepiao
      POSTGRES_PASSWORD_FILE: /run/yepiao/database-password
      POSTGRES_INITDB_ARGS: --encoding=UTF8 --locale=C --auth-host=scram-sha-256
    # No `fsync=off`, no `synchronous_commit=off`: whoever was told that the vote counts must find it after a power cut.
    volumes: ["database:/var/lib/postgresql/data", *secrets, *hide-keys]
    depends_on:
      init: { condition: service_completed_successfully }
    healthcheck:
      # By its address: while the database is made, a first server answers at the socket only, and ends again.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=yepiao, --dbname=yepiao]
      interval: 5s
      timeout: 5s
      retries: 20

  proxy:
    image: ${IMAGE_MIRROR:-docker.io/library}/caddy:2
    logging: *logging
    restart: unless-stopped
    extends:
      file: packaging/compose/ports.yml
      service: proxy${YEPIAO_HOST:+-public}
    environment:
      # For an address without a name, Caddy serves plain HTTP.
      YEPIAO_HOST: ${YEPIAO_HOST:-:8080}
    configs:
      - source: caddyfile
        target: /etc/caddy/Caddyfile
    volumes: ["certificates:/data"]
    depends_on: [yepiao-1, yepiao-2]

configs:
  caddyfile:
    # `$$` is a `$` for Compose. Figures and health are for the operator, not for the world.
    content: |
      {
      	servers {
      		# HTTP/3 needs a UDP port, which is not published.
      		protocols h1 h2
      	}
      }

      {$$YEPIAO_HOST} {
      	@internal path /metrics /health/*
      	respond @internal 404
      	reverse_proxy yepiao-1:8080 yepiao-2:8080 {
      		lb_policy round_robin
      		# Only requests that never reached an instance are tried at the other one.
      		lb_try_duration 5s
      		health_uri /health/ready
      		health_interval 2s
      		fail_duration 5s
      	}
      }

networks:
  # Only a public proxy joins this network. Without an IPv6 address of its own, it would see all IPv6 visitors as Docker's gateway, and they
  # would share one rate limit.
  visitors:
    enable_ipv6: true
    # Before version 27, Docker cannot choose a subnet itself.
    ipam:
      config: [{ subnet: "fd6b:3c1e:94a7::/64" }]

# For containers that you add in docker-compose.override.yml, such as an SMS gateway.
secrets:
  pgpass: { file: ./secrets/pgpass }
  yepiao.toml: { file: ./secrets/yepiao.toml }
  database-password: { file: ./secrets/database-password }

volumes:
  database:
  certificates:
  scratch:
  # Existing installations have backups here, which `init` moves to ./backups.
  backups:
