-- Proxies and help, envelopes that are entered afterwards, and what the staff write down from the opening of the boxes to the filing.

-- Somebody votes for a voter (委托, 监护) or helps (帮扶). Its scans are in files.
CREATE TABLE mandates (
    id TEXT PRIMARY KEY NOT NULL,
    poll_id TEXT NOT NULL REFERENCES polls (id),
    -- Of which voter, as in the list of voters.
    number BIGINT NOT NULL,
    kind TEXT NOT NULL,
    -- Keyed digest of the agent's ID number, which is not kept.
    agent TEXT,
    -- JSON: names, items, scope and term; sealed.
    terms TEXT NOT NULL,
    recorded_by TEXT NOT NULL REFERENCES accounts (id),
    recorded_at BIGINT NOT NULL,
    -- When a vote came by it, and when it was withdrawn.
    used_at BIGINT,
    withdrawn_at BIGINT
);

CREATE INDEX mandates_by_poll ON mandates (poll_id, kind);
CREATE UNIQUE INDEX mandates_in_force ON mandates (poll_id, number) WHERE withdrawn_at IS NULL;

-- A line of the tellers' form as one of them entered it. It waits for another teller's.
CREATE TABLE envelope_entries (
    paper_id TEXT NOT NULL REFERENCES papers (id),
    account_id TEXT NOT NULL REFERENCES accounts (id),
    poll_id TEXT NOT NULL REFERENCES polls (id),
    name TEXT NOT NULL,
    envelope TEXT NOT NULL,
    received_at BIGINT NOT NULL,
    PRIMARY KEY (paper_id, account_id)
);

-- The lines of envelopes.jsonl, by the leaf of their paper.
CREATE TABLE envelope_notes (
    poll_id TEXT NOT NULL REFERENCES polls (id),
    log_idx BIGINT NOT NULL,
    document TEXT NOT NULL,
    PRIMARY KEY (poll_id, log_idx)
);

-- What the staff wrote down about a poll: boxes opened, the minutes, dealings with the office.
CREATE TABLE memos (
    id TEXT PRIMARY KEY NOT NULL,
    poll_id TEXT NOT NULL REFERENCES polls (id),
    kind TEXT NOT NULL,
    -- From 0 within a kind.
    place BIGINT NOT NULL,
    -- JSON; sealed.
    content TEXT NOT NULL,
    recorded_by TEXT NOT NULL REFERENCES accounts (id),
    recorded_at BIGINT NOT NULL,
    UNIQUE (poll_id, kind, place)
);
