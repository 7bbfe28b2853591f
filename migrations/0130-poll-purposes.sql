-- The poll whose result this one follows, and why. Both are set, or neither.
ALTER TABLE poll_origins RENAME COLUMN repeat_of TO follows;
ALTER TABLE poll_origins ADD COLUMN purpose TEXT CHECK (purpose IN ('revote', 'run_off', 'repeat'));
UPDATE poll_origins SET purpose = 'repeat' WHERE follows IS NOT NULL;

INSERT INTO poll_origins (poll_id, convener)
SELECT id, 'preparatory_group' FROM polls
WHERE id NOT IN (SELECT poll_id FROM poll_origins)
    AND id IN (SELECT poll_id FROM revotes UNION SELECT poll_id FROM poll_agendas WHERE follows IS NOT NULL);

UPDATE poll_origins
SET purpose = 'revote', follows = (SELECT tied_poll_id FROM revotes WHERE revotes.poll_id = poll_origins.poll_id)
WHERE poll_id IN (SELECT poll_id FROM revotes);

UPDATE poll_origins
SET purpose = 'run_off', follows = (SELECT follows FROM poll_agendas WHERE poll_agendas.poll_id = poll_origins.poll_id)
WHERE poll_id IN (SELECT poll_id FROM poll_agendas WHERE follows IS NOT NULL);

DROP TABLE revotes;
DROP INDEX poll_agendas_by_follows;
ALTER TABLE poll_agendas DROP COLUMN follows;
CREATE INDEX poll_origins_by_follows ON poll_origins (follows);
