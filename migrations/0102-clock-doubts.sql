-- Times from this one onwards need a person's confirmation, even after a restart.
ALTER TABLE clock ADD COLUMN doubted_from BIGINT;
