-- The history from which Yepiao decides who could have been using an account at a given time.
CREATE TABLE account_events (
    id TEXT PRIMARY KEY NOT NULL,
    account_id TEXT NOT NULL REFERENCES accounts (id),
    kind TEXT NOT NULL,
    at BIGINT NOT NULL,
    -- NULL if the event applies in every community.
    community_id TEXT REFERENCES communities (id),
    -- NULL for the command line.
    by_id TEXT REFERENCES accounts (id),
    as_of BIGINT NOT NULL,
    subject TEXT,
    name TEXT
);
CREATE INDEX account_events_by_account ON account_events (account_id, at);
CREATE INDEX account_events_by_community ON account_events (community_id, at);
