-- Visits at doors 上门, and reminders 催票.

CREATE TABLE door_visits (
    -- Drawn by the phone, so that a visit that is sent twice is stored once.
    id TEXT PRIMARY KEY NOT NULL,
    poll_id TEXT NOT NULL,
    number BIGINT NOT NULL,
    -- Counts the voter's visits from 0, as they arrive.
    place BIGINT NOT NULL,
    outcome TEXT NOT NULL,
    -- The slip that was handed over, and the record of that. A slip that had been delivered already gets no second record.
    slip_id TEXT REFERENCES slips (id),
    delivery_id TEXT REFERENCES slip_deliveries (id),
    -- JSON with the recipient's name, relation and signature, sealed by the vault.
    recipient TEXT,
    has_photo BOOLEAN NOT NULL,
    come_back_at BIGINT,
    visited_by TEXT NOT NULL REFERENCES accounts (id),
    visited_at BIGINT NOT NULL,
    recorded_at BIGINT NOT NULL,
    withdrawn_at BIGINT,
    UNIQUE (poll_id, number, place),
    FOREIGN KEY (poll_id, number) REFERENCES poll_voters (poll_id, number)
);

-- Apart from the visits, because it is large. A JPEG, sealed by the vault.
CREATE TABLE door_photos (
    id TEXT PRIMARY KEY NOT NULL REFERENCES door_visits (id),
    poll_id TEXT NOT NULL REFERENCES polls (id),
    sealed TEXT NOT NULL
);

-- Which deliveries need a photo. Without a row: none.
CREATE TABLE photo_rules (
    poll_id TEXT PRIMARY KEY NOT NULL REFERENCES polls (id),
    demand TEXT NOT NULL
);

-- Voters who asked to be reminded.
CREATE TABLE voter_reminders (
    poll_id TEXT NOT NULL,
    number BIGINT NOT NULL,
    due_at BIGINT NOT NULL,
    done BOOLEAN NOT NULL,
    PRIMARY KEY (poll_id, number),
    FOREIGN KEY (poll_id, number) REFERENCES poll_voters (poll_id, number)
);

CREATE INDEX voter_reminders_due ON voter_reminders (done, due_at);

CREATE TABLE stair_reminders (
    poll_id TEXT NOT NULL REFERENCES polls (id),
    building TEXT NOT NULL,
    stair TEXT NOT NULL,
    sent_at BIGINT NOT NULL,
    PRIMARY KEY (poll_id, building, stair, sent_at)
);
