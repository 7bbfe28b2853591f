-- A registration can enrol the owner's phone. Older claims have no way, and enrol nothing.
ALTER TABLE claims ADD COLUMN way TEXT CHECK (way IN ('photo', 'live', 'no_slip'));
-- When the owner last sent something for staff to review.
ALTER TABLE claims ADD COLUMN sent_at BIGINT;
-- How often the registration has moved to another phone. Only the newest phone's key works.
ALTER TABLE claims ADD COLUMN moves BIGINT NOT NULL DEFAULT 0;
ALTER TABLE claims ADD COLUMN wrong_codes BIGINT NOT NULL DEFAULT 0;
-- The earliest time at which the ID photo is erased.
ALTER TABLE claims ADD COLUMN photo_erase_at BIGINT;

CREATE INDEX claims_by_photo_erasure ON claims (community_id, photo_erase_at);
CREATE INDEX claims_by_way ON claims (community_id, way);
CREATE INDEX claims_by_age ON claims (state, created_at);

ALTER TABLE check_requests ADD COLUMN claim_id TEXT;

CREATE INDEX check_requests_by_claim ON check_requests (claim_id);

-- Each approval of a registration is one check.
ALTER TABLE identity_checks ADD COLUMN claim_id TEXT;
ALTER TABLE identity_checks ADD COLUMN method TEXT NOT NULL CHECK (method IN ('in_person', 'video', 'call', 'photo')) DEFAULT 'in_person';
-- How often its registration has moved to another phone since the check.
ALTER TABLE identity_checks ADD COLUMN moves BIGINT NOT NULL DEFAULT 0;

CREATE INDEX identity_checks_by_claim ON identity_checks (claim_id);

-- The ballots that a registration has opened.
CREATE TABLE opened_ballots (
    claim_id TEXT NOT NULL REFERENCES claims (id),
    poll_id TEXT NOT NULL REFERENCES polls (id),
    -- The voter's number.
    number BIGINT NOT NULL,
    link TEXT NOT NULL CHECK (link IN ('slip', 'service')),
    slip_id TEXT NOT NULL,
    -- A keyed digest of the serial in a link from the service, which differs from the slip's.
    serial_digest TEXT,
    -- The registration's count of moves when it last opened this ballot.
    moves BIGINT NOT NULL,
    PRIMARY KEY (claim_id, poll_id, number, link)
);

CREATE INDEX opened_ballots_by_poll ON opened_ballots (poll_id, serial_digest);

-- JSON with the number of tallied ballots for each ID method. Earlier tallies have none.
ALTER TABLE counts ADD COLUMN id_methods TEXT;
