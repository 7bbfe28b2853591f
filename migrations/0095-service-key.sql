-- The service can hold the trustee key of a paper-only poll. SQLite cannot change a CHECK, so the
-- table is rebuilt on both engines. Nothing refers to it.

CREATE TABLE poll_keys_with_trustee (
    id TEXT PRIMARY KEY NOT NULL,
    poll_id TEXT NOT NULL,
    purpose TEXT NOT NULL CHECK (purpose IN ('log', 'receipt', 'certificate', 'paper', 'trustee')),
    -- Encrypted.
    seed TEXT NOT NULL,
    UNIQUE (poll_id, purpose)
);

INSERT INTO poll_keys_with_trustee (id, poll_id, purpose, seed)
SELECT id, poll_id, purpose, seed FROM poll_keys;

DROP TABLE poll_keys;

ALTER TABLE poll_keys_with_trustee RENAME TO poll_keys;
