-- Decisions about a poll's result that one person proposes and another confirms.
CREATE TABLE rulings (
    poll_id TEXT NOT NULL REFERENCES polls (id),
    number BIGINT NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('proposed', 'confirmed', 'revoked', 'withdrawn')),
    -- JSON. It is not encrypted, because the reason and both names are published.
    content TEXT NOT NULL,
    PRIMARY KEY (poll_id, number)
);
CREATE INDEX rulings_by_state ON rulings (state, poll_id);

-- The text of `rulings.jsonl`, which includes the superseded certificates. NULL unless the result was corrected.
ALTER TABLE results ADD COLUMN corrections TEXT;
-- SHA-256 of the corrected record. NULL until that record has been written.
ALTER TABLE results ADD COLUMN corrected_record TEXT;
CREATE INDEX results_without_corrected_record ON results (poll_id) WHERE corrections IS NOT NULL AND corrected_record IS NULL;

-- The numbers of the voters whose votes an upheld objection calls into doubt, as a JSON array.
ALTER TABLE objections ADD COLUMN named_voters TEXT NOT NULL DEFAULT '[]';
-- Whether the answer admits that the paper ballots were miscounted.
ALTER TABLE objections ADD COLUMN miscount BOOLEAN NOT NULL DEFAULT FALSE;
