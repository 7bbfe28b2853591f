-- Requests for an in-person identity check. They last a few minutes.
CREATE TABLE check_requests (
    id TEXT PRIMARY KEY NOT NULL,
    community_id TEXT NOT NULL REFERENCES communities (id),
    -- A keyed digest of the community and of the serial on the owner's screen.
    serial_digest TEXT NOT NULL UNIQUE,
    -- The flat and name as typed, encrypted.
    person TEXT NOT NULL,
    expires_at BIGINT NOT NULL
);

CREATE INDEX check_requests_by_expiry ON check_requests (expires_at);

-- The owners whose documents a witness has seen. A check keeps the id of its request.
CREATE TABLE identity_checks (
    id TEXT PRIMARY KEY NOT NULL,
    community_id TEXT NOT NULL REFERENCES communities (id),
    -- Consecutive within a community, so that checks can be counted without reading them.
    number BIGINT NOT NULL,
    -- The owner's key on the roll, which is a keyed digest.
    holder TEXT NOT NULL,
    -- The flat and name that the witness saw, encrypted.
    person TEXT NOT NULL,
    witness_id TEXT NOT NULL REFERENCES accounts (id),
    -- The account that had last reset the witness's password at the time of the check.
    reset_by TEXT,
    checked_at BIGINT NOT NULL,
    ended TEXT CHECK (ended IN ('replaced', 'revoked', 'signed_out')),
    ended_by TEXT REFERENCES accounts (id),
    ended_at BIGINT,
    UNIQUE (community_id, number)
);

CREATE INDEX identity_checks_by_holder ON identity_checks (community_id, holder, number);
CREATE INDEX identity_checks_by_time ON identity_checks (community_id, checked_at, number);

-- Polls that were announced before these checks existed, so that their notices do not mention them.
CREATE TABLE polls_without_checks (
    poll_id TEXT PRIMARY KEY NOT NULL REFERENCES polls (id)
);

INSERT INTO polls_without_checks (poll_id)
SELECT id FROM polls
WHERE state NOT IN ('draft', 'roll_published', 'nominating', 'candidates_published');

-- The check by which the session's voter was identified.
ALTER TABLE cast_sessions ADD COLUMN check_id TEXT;

CREATE INDEX cast_sessions_by_check ON cast_sessions (check_id) WHERE check_id IS NOT NULL;
CREATE INDEX poll_voters_by_address ON poll_voters (room, stair, building, poll_id);
CREATE INDEX invitations_by_account ON invitations (account_id);
CREATE INDEX invitations_by_inviter ON invitations (invited_by);
