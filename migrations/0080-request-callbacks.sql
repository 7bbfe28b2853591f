-- The numbers that owners who are away have left to be called back, each with what they ask for. JSON; sealed.
ALTER TABLE voter_requests ADD COLUMN callbacks TEXT;
-- Whether only owners who are away have asked, so that nobody waits at the door.
ALTER TABLE voter_requests ADD COLUMN is_remote BOOLEAN NOT NULL DEFAULT FALSE;

-- voter_requests_open has only the open requests.
CREATE INDEX voter_requests_by_voter ON voter_requests (poll_id, number);
