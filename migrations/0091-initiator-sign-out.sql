-- Passes that the initiator received before this time no longer work.
ALTER TABLE petitions ADD COLUMN passes_from BIGINT NOT NULL DEFAULT 0;
-- Whether the cookie of the browser that started the petition no longer works.
ALTER TABLE petitions ADD COLUMN cookie_revoked BOOLEAN NOT NULL DEFAULT FALSE;
