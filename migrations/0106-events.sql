-- The end of each community's event feed. Its row stays locked from an event's insertion until the
-- commit, so positions are in commit order.
CREATE TABLE feeds (
    community_id TEXT PRIMARY KEY NOT NULL REFERENCES communities (id),
    last_position BIGINT NOT NULL
);

CREATE TABLE feed_events (
    id TEXT PRIMARY KEY NOT NULL,
    community_id TEXT NOT NULL REFERENCES feeds (community_id),
    position BIGINT NOT NULL,
    kind TEXT NOT NULL,
    at BIGINT NOT NULL,
    poll_id TEXT,
    -- The roll version, owner registration or nomination, depending on the kind.
    object_id TEXT,
    UNIQUE (community_id, position)
);

CREATE TABLE webhooks (
    id TEXT PRIMARY KEY NOT NULL,
    community_id TEXT NOT NULL REFERENCES communities (id),
    -- Encrypted JSON with the URL and the signing secret.
    sealed TEXT NOT NULL,
    -- The URL's scheme, host and port.
    origin TEXT NOT NULL,
    created_at BIGINT NOT NULL,
    delivered_position BIGINT NOT NULL,
    -- The earliest time of the next attempt. NULL after the receiver has answered 410.
    due_at BIGINT,
    -- The number of attempts that have begun, which identifies the holder of the lease.
    attempts BIGINT NOT NULL,
    leased_until BIGINT,
    -- These three describe the failures since the last delivery.
    failures BIGINT NOT NULL,
    failing_since BIGINT,
    failure TEXT
);
CREATE INDEX webhooks_by_community ON webhooks (community_id, id);

ALTER TABLE turnouts ADD COLUMN has_reached_quorum BOOLEAN NOT NULL DEFAULT FALSE;
