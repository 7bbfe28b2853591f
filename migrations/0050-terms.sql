-- The terms of an estate's committees.
CREATE TABLE terms (
    id TEXT PRIMARY KEY NOT NULL,
    community_id TEXT NOT NULL REFERENCES communities (id),
    -- From 1 in each estate. The highest is the current term.
    number BIGINT NOT NULL,
    version BIGINT NOT NULL,
    -- Sealed JSON: dates, seats, members and events.
    content TEXT NOT NULL,
    created_at BIGINT NOT NULL,
    UNIQUE (community_id, number)
);

-- The final elections and recalls that have been applied to the terms.
CREATE TABLE term_polls (
    poll_id TEXT PRIMARY KEY NOT NULL REFERENCES polls (id)
);
