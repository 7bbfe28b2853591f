-- A record of version 4 has a public and a full edition. These polls keep an older format, because
-- a logged tally sheet fixes it, and a cancelled poll's record no longer changes.
CREATE TABLE older_records (
    poll_id TEXT PRIMARY KEY NOT NULL REFERENCES logs (poll_id)
);
INSERT INTO older_records SELECT poll_id FROM logs WHERE sheet_at IS NOT NULL OR state = 'cancelled';

-- The signed facts with areas, for each `facts` entry of a log.
CREATE TABLE exact_facts (
    poll_id TEXT NOT NULL REFERENCES logs (poll_id),
    idx BIGINT NOT NULL,
    document TEXT NOT NULL,
    PRIMARY KEY (poll_id, idx)
);

-- The current and the first public certificate. They derive from the voters' areas, which are erased.
ALTER TABLE results ADD COLUMN public_certificate TEXT;
ALTER TABLE results ADD COLUMN public_original TEXT;
