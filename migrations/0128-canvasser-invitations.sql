-- The poll to which accepting the invitation appoints a canvasser.
ALTER TABLE invitations ADD COLUMN poll_id TEXT;
