-- Whether a client made this amendment by putting or deleting a flat. Such an amendment may be
-- overwritten by the next one, unlike a correction by staff.
ALTER TABLE rolls ADD COLUMN is_synced BOOLEAN NOT NULL DEFAULT FALSE;
