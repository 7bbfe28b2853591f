-- Whether anybody may know that the message was sent. Only such results affect the public status.
ALTER TABLE sms_results ADD COLUMN is_public BOOLEAN NOT NULL DEFAULT FALSE;
