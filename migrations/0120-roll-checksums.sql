-- A version that amends one unit has no digests until a poll uses it, because they cover the whole roll.
ALTER TABLE rolls RENAME COLUMN digest TO old_digest;
ALTER TABLE rolls RENAME COLUMN masked_digest TO old_masked_digest;
ALTER TABLE rolls ADD COLUMN digest TEXT;
ALTER TABLE rolls ADD COLUMN masked_digest TEXT;
UPDATE rolls SET digest = old_digest, masked_digest = old_masked_digest;
ALTER TABLE rolls DROP COLUMN old_digest;
ALTER TABLE rolls DROP COLUMN old_masked_digest;

-- Which rows of `roll_units` the version consists of; sealed. Every version has it or a digest.
ALTER TABLE rolls ADD COLUMN checksum TEXT;

-- Units are now also found by their owners' names and by their kind. Only a service with the keys can add those entries.
UPDATE rolls SET is_indexed = FALSE, unindexed_after = '';

CREATE INDEX rolls_by_community ON rolls (community_id, complete, number);
CREATE INDEX claims_by_roll ON claims (roll_id);
