-- The petition that a poll answers.
ALTER TABLE poll_origins ADD COLUMN petition_id TEXT;

-- The few voters whose records of delivery do not tell whether they have their slip.
CREATE INDEX slips_void_or_sent ON slips (poll_id, number) WHERE void_at IS NOT NULL OR sent IS NOT NULL;
