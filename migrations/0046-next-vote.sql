-- Who convenes a poll, and the earlier poll that it began from. A poll without a row is convened by the preparatory group.
CREATE TABLE poll_origins (
    poll_id TEXT PRIMARY KEY NOT NULL REFERENCES polls (id),
    convener TEXT NOT NULL CHECK (convener IN (
        'preparatory_group', 'owners_committee', 'renewal_group', 'management_board', 'residents_committee', 'street_office'
    )),
    previous_poll_id TEXT REFERENCES polls (id)
);

-- The rules that an estate has adopted. Every new poll starts from them.
CREATE TABLE community_rules (
    community_id TEXT PRIMARY KEY NOT NULL REFERENCES communities (id),
    -- JSON array of the rules that differ from those of the estate's place.
    changes TEXT NOT NULL
);
