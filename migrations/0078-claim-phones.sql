-- Claims and nominations are found without their secrets.

-- Keyed digest of the phone number that was given. A code to that number opens the claim. Erased with the personal part.
ALTER TABLE claims ADD COLUMN phone_key TEXT;
-- Lookup key of the right holder who was signed in when filing it, or whom its confirmation put on the roll. Erased likewise.
ALTER TABLE claims ADD COLUMN holder TEXT;
-- Whether the claimant asks for nothing but another phone number.
ALTER TABLE claims ADD COLUMN is_phone_change BOOLEAN NOT NULL DEFAULT FALSE;

CREATE INDEX claims_by_phone ON claims (community_id, phone_key);

CREATE INDEX claims_by_holder ON claims (community_id, holder);

CREATE INDEX nominations_by_holder ON nominations (holder);
