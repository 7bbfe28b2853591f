-- The difference between two counts of the same ballots can reveal a vote, so erase the totals of
-- superseded rounds. A poll with a ruling may have been recounted, and then needs its first count.
UPDATE paper_tallies SET content = '[]'
WHERE round < (SELECT paper_counts.round FROM paper_counts WHERE paper_counts.poll_id = paper_tallies.poll_id)
    AND poll_id NOT IN (SELECT poll_id FROM rulings);
