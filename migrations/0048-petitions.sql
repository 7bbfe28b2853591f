-- Petitions 联名. Text, dates and lines are those of the named list with the same id.
CREATE TABLE petitions (
    id TEXT PRIMARY KEY NOT NULL REFERENCES named_lists (id),
    community_id TEXT NOT NULL REFERENCES communities (id),
    kind TEXT NOT NULL,
    -- The estate's place when the petition began. The chair can change the estate's, and with it the threshold.
    place TEXT NOT NULL,
    -- Keyed digest of the initiator's phone. NULL once the names are erased.
    initiator TEXT,
    -- JSON with the owners' phones when the petition began; sealed. NULL if there was no roll, and once the names are erased.
    directory TEXT,
    handed_in_at BIGINT
);

CREATE INDEX petitions_by_community ON petitions (community_id, id);

-- When each supervisor last read the names. It is not in the audit log, because the chair reads that.
CREATE TABLE petition_readings (
    petition_id TEXT NOT NULL REFERENCES petitions (id),
    account_id TEXT NOT NULL REFERENCES accounts (id),
    read_at BIGINT NOT NULL,
    PRIMARY KEY (petition_id, account_id)
);

-- An unlisted message is in no list, count or task that staff see.
ALTER TABLE messages ADD COLUMN unlisted BOOLEAN NOT NULL DEFAULT FALSE;
