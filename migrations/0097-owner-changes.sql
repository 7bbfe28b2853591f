-- Any change of a flat's owners after the announcement can now be approved, with or without a claim.
ALTER TABLE late_owners RENAME TO late_owners_before;

CREATE TABLE late_owners (
    id TEXT PRIMARY KEY NOT NULL,
    poll_id TEXT NOT NULL REFERENCES polls (id),
    building TEXT NOT NULL,
    stair TEXT NOT NULL,
    room TEXT NOT NULL,
    -- The version of the roll that made the change.
    roll_number BIGINT NOT NULL,
    claim_id TEXT REFERENCES claims (id),
    -- The names, as encrypted JSON. Older rows have none, and add the claimant.
    content TEXT,
    state TEXT NOT NULL CHECK (state IN ('waiting', 'approved', 'declined')),
    confirmed_by TEXT NOT NULL REFERENCES accounts (id),
    confirmed_at BIGINT NOT NULL,
    reviewed_by TEXT REFERENCES accounts (id),
    reviewed_at BIGINT
);

INSERT INTO late_owners
SELECT earlier.claim_id || '.' || earlier.poll_id, earlier.poll_id, claims.building, claims.stair, claims.room, 0,
    earlier.claim_id, NULL, earlier.state, earlier.confirmed_by, COALESCE(claims.decided_at, claims.created_at),
    earlier.reviewed_by, earlier.reviewed_at
FROM late_owners_before AS earlier JOIN claims ON claims.id = earlier.claim_id;

DROP TABLE late_owners_before;

CREATE INDEX late_owners_by_claim ON late_owners (claim_id);
CREATE INDEX late_owners_by_room ON late_owners (poll_id, room);

-- A receipt also opens the copies of its nomination in restarted polls.
CREATE INDEX nominations_by_secret ON nominations (secret_digest);
