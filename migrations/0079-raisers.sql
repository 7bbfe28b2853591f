-- By this an owner who has signed in finds the issues and objections that they raised. A row is erased with their details.
CREATE TABLE raisers (
    -- The id of the issue or the objection.
    statement_id TEXT PRIMARY KEY NOT NULL,
    community_id TEXT NOT NULL REFERENCES communities (id),
    kind TEXT NOT NULL CHECK (kind IN ('issue', 'objection')),
    -- A keyed digest of the owner's key on the roll, or of the name and the number that were typed.
    digest TEXT NOT NULL
);

CREATE INDEX raisers_by_digest ON raisers (community_id, digest, kind, statement_id);
