-- The number of log entries that the record's supplement covers. NULL if the record has none.
ALTER TABLE results ADD COLUMN supplement_size BIGINT;

-- The digest of an existing record may be on file, so it changes only if the record hides a dispute.
UPDATE results
SET supplement_size = (SELECT logs.size FROM logs WHERE logs.poll_id = results.poll_id), corrected_record = NULL
WHERE NOT EXISTS (SELECT 1 FROM erasures WHERE erasures.subject = results.poll_id AND erasures.done_at IS NOT NULL)
    AND EXISTS (
        SELECT 1 FROM log_leaves
        WHERE log_leaves.poll_id = results.poll_id AND log_leaves.idx >= results.size AND leaf LIKE '%yepiao/disclosure/v1 %'
            AND (leaf LIKE '%"stands_":%' OR (
                results.corrections IS NULL
                AND (leaf LIKE '%"miscount_":true%' OR leaf LIKE '%"challenged_":%' OR leaf LIKE '%"excluded_":%')
            ))
    );

DROP INDEX results_without_corrected_record;
CREATE INDEX results_with_outdated_record ON results (poll_id)
WHERE (corrections IS NOT NULL OR supplement_size IS NOT NULL) AND corrected_record IS NULL;

-- The poll whose undecided items this one puts to a new vote.
ALTER TABLE poll_origins ADD COLUMN repeat_of TEXT;
