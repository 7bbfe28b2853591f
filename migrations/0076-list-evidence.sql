-- The signed end of a named list. It has no personal data, and stays when the lines are erased.
CREATE TABLE list_ends (
    id TEXT PRIMARY KEY NOT NULL REFERENCES named_lists (id) ON DELETE CASCADE,
    -- JSON: leaf 0 of the list's tree.
    opening TEXT NOT NULL,
    -- JSON: the salted hash of each line, by its number.
    hashes TEXT NOT NULL,
    note TEXT NOT NULL,
    -- The board's entry that names this end, if there is one.
    entry_id TEXT
);

-- How many lines a running list had in a backup that was restored.
CREATE TABLE list_restores (
    list_id TEXT NOT NULL REFERENCES named_lists (id) ON DELETE CASCADE,
    -- As in the row of `board_marks` that has the time of this restore.
    next_number BIGINT NOT NULL,
    kept BIGINT NOT NULL,
    PRIMARY KEY (list_id, next_number)
);
