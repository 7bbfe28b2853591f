-- The meetings of an owners' committee.
CREATE TABLE meetings (
    id TEXT PRIMARY KEY NOT NULL,
    community_id TEXT NOT NULL REFERENCES communities (id),
    term_id TEXT NOT NULL,
    version BIGINT NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('draft', 'called', 'held', 'posted', 'cancelled')),
    -- In the estate's time zone, such as 2027-03-01.
    day TEXT NOT NULL,
    -- JSON: time, place and agenda.
    plan TEXT NOT NULL,
    -- Sealed JSON: who came, and who agreed to what.
    minutes TEXT,
    -- The day on which the agenda was posted.
    called_on TEXT,
    -- Entries of the estate's board: the agenda, and the resolutions or the cancellation.
    agenda_entry TEXT,
    notice_entry TEXT,
    created_at BIGINT NOT NULL
);
CREATE INDEX meetings_by_community ON meetings (community_id, term_id);

-- Duties of which the program cannot know that they are done, and which somebody has ticked.
CREATE TABLE duty_ticks (
    community_id TEXT NOT NULL REFERENCES communities (id),
    party TEXT NOT NULL CHECK (party IN ('committee', 'supervisor')),
    duty TEXT NOT NULL,
    -- What it is about: an id, or the last day of a period.
    subject TEXT NOT NULL,
    ticked_by TEXT NOT NULL REFERENCES accounts (id),
    ticked_at BIGINT NOT NULL,
    PRIMARY KEY (community_id, party, duty, subject)
);
