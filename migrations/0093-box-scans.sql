-- The ballot box in which an envelope was found. A box balances when it has one row for each envelope that the tellers counted.
CREATE TABLE box_scans (
    paper_id TEXT PRIMARY KEY NOT NULL REFERENCES papers (id),
    poll_id TEXT NOT NULL REFERENCES polls (id),
    box_name TEXT NOT NULL,
    -- Whether the envelope had already been recorded before it went into the box.
    was_recorded BOOLEAN NOT NULL,
    scanned_at BIGINT NOT NULL
);

CREATE INDEX box_scans_by_box ON box_scans (poll_id, box_name);
