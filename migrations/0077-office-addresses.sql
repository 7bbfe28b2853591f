-- Where an office receives owners, such as the initiator who brings a petition's table. Empty if nobody has entered it.
ALTER TABLE offices ADD COLUMN address TEXT NOT NULL DEFAULT '';
