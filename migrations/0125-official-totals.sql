-- What a roll that began with registrations must add up to before anybody votes by it.
CREATE TABLE official_totals (
    community_id TEXT PRIMARY KEY NOT NULL REFERENCES communities (id),
    units BIGINT NOT NULL CHECK (units > 0),
    -- In 0.01 m².
    area BIGINT NOT NULL CHECK (area > 0),
    -- Whether the figures include parking spaces.
    parking_as_area BOOLEAN NOT NULL,
    -- The document that the figures come from. It is public.
    source TEXT NOT NULL,
    -- The number of the roll version that first matched these figures.
    matched_in BIGINT
);

-- Finds the flats that an address without a building may mean. The room comes first, so that no
-- other query prefers this index to the one that keeps the roll in order.
CREATE INDEX roll_units_by_room ON roll_units (room, community_id, stair);
