-- slips_good has only valid slips. Without this index, a witness's check and a visit at a door read all slips of the poll.
CREATE INDEX slips_by_voter ON slips (poll_id, number);
