-- The three people who run a poll. The chair has place 1.
CREATE TABLE team_members (
    poll_id TEXT NOT NULL REFERENCES polls (id),
    place BIGINT NOT NULL,
    name TEXT NOT NULL,
    side TEXT NOT NULL CHECK (side IN ('office', 'owners')),
    -- NULL until the invitation is accepted.
    account_id TEXT REFERENCES accounts (id),
    invitation_id TEXT UNIQUE,
    -- Whether this person is the poll's trustee with the same place.
    is_trustee BOOLEAN NOT NULL,
    PRIMARY KEY (poll_id, place)
);
