-- Time stamps (RFC 3161), and the digests that wait for one.
CREATE TABLE time_stamps (
    -- SHA-256 of the text that is stamped.
    digest TEXT PRIMARY KEY NOT NULL,
    community_id TEXT NOT NULL REFERENCES communities (id),
    -- `board`, `list_end`, `opening` or `certificate`.
    kind TEXT NOT NULL,
    -- The poll of an opening or a certificate.
    poll_id TEXT,
    -- The size of a board's checkpoint.
    board_size BIGINT,
    requested_at BIGINT NOT NULL,
    -- When the authority is asked next. NULL once it has granted the stamp.
    due_at BIGINT,
    tried_at BIGINT,
    -- Why the last attempt failed.
    failure TEXT,
    -- The authority's whole reply, in base64.
    reply TEXT
);
CREATE INDEX time_stamps_by_community ON time_stamps (community_id, kind, board_size);
CREATE INDEX time_stamps_due ON time_stamps (due_at) WHERE due_at IS NOT NULL;
