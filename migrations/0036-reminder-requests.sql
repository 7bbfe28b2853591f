-- Whether the voter asked for the reminder on the voting page. It then stays when a canvasser takes back the same wish.
ALTER TABLE voter_reminders ADD COLUMN asked_online BOOLEAN NOT NULL DEFAULT FALSE;
