-- The poll whose result this one follows, and why. Both are set, or neither.
ALTER TABLE poll_origins RENAME COLUMN repeat_of TO follows;
ALTER TABLE poll_origins ADD COLUMN purpose TEXT CHECK (purpose IN ('revote', 'run_off', 'repeat'));
UPDATE poll_origins SET purpose = 'repeat' WHERE follows IS NOT NULL;

INSERT INTO poll_origins (poll_id, convener)
SELECT poll_id, 'preparatory_group'
FROM (SELECT poll_id FROM revotes UNION SELECT poll_id FROM poll_agendas WHERE follows IS NOT NULL) AS second_rounds
WHERE poll_id NOT IN (SELECT poll_id FROM poll_origins);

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
