-- Receipts that owners handed in for ballots which a restored log does not have.
CREATE TABLE lost_receipts (
    poll_id TEXT NOT NULL REFERENCES logs (poll_id),
    -- SHA-256 of the receipt, and the log's notice that has it.
    digest TEXT NOT NULL,
    idx BIGINT NOT NULL,
    receipt TEXT NOT NULL,
    PRIMARY KEY (poll_id, digest)
);

-- JSON array of the addresses whose area counts for a voter, beside the one to which the slip goes. Empty in lists frozen earlier.
ALTER TABLE poll_voters ADD COLUMN other_units TEXT NOT NULL DEFAULT '[]';

-- SQLite reads through a long column to reach those behind it, so the roll's megabytes move to the end of their row.
ALTER TABLE published_rolls RENAME COLUMN masked TO masked_before;
ALTER TABLE published_rolls ADD COLUMN masked TEXT NOT NULL DEFAULT '';
UPDATE published_rolls SET masked = masked_before;
ALTER TABLE published_rolls DROP COLUMN masked_before;
