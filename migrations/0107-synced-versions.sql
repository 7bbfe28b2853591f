-- Whether a client made this version, by syncing a flat or importing with an API token. A client
-- may take back such a change, but not one that staff made.
ALTER TABLE rolls ADD COLUMN is_synced BOOLEAN NOT NULL DEFAULT FALSE;
