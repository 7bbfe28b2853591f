-- The box that was already full when the envelope was scanned. It is NULL for an entry from an offline form.
ALTER TABLE envelope_entries ADD COLUMN box_name TEXT;
