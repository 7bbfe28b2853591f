-- The leaves of a board's signed log that are no entries: where its proof starts, and each restore. An estate that was created
-- after this migration starts with its creation, and has no row for that.
CREATE TABLE board_marks (
    community_id TEXT NOT NULL REFERENCES communities (id),
    -- The number of the first entry after the mark.
    next_number BIGINT NOT NULL,
    is_restore BOOLEAN NOT NULL,
    -- NULL until the service opens the database: only its clock agrees with the times of the entries.
    at BIGINT,
    PRIMARY KEY (community_id, next_number)
);

INSERT INTO board_marks (community_id, next_number, is_restore)
SELECT id, CASE WHEN last_posted > last_skipped THEN last_posted ELSE last_skipped END + 1, FALSE
FROM (
    SELECT id,
        coalesce((SELECT max(number) FROM board_entries WHERE board_entries.community_id = communities.id), 0) AS last_posted,
        coalesce((SELECT last_entry FROM number_floors WHERE number_floors.community_id = communities.id), 0) AS last_skipped
    FROM communities
) AS boards;
