-- A page of the list of homes reads only its own voters and their registrations.
CREATE INDEX poll_voters_by_building ON poll_voters (poll_id, building, number);
CREATE INDEX claims_by_unit ON claims (community_id, building, stair, room);

-- Turnout no longer depends on which stairwells' ticks were entered. The audit log has each entry.
DROP TABLE ticked_stairs;
