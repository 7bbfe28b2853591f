-- Named lists 签名册: opinions, comments on a draft, petitions and signed votes.

CREATE TABLE named_lists (
    id TEXT PRIMARY KEY NOT NULL,
    community_id TEXT NOT NULL REFERENCES communities (id),
    version BIGINT NOT NULL,
    purpose TEXT NOT NULL,
    state TEXT NOT NULL,
    -- JSON: title, text, extent, annexes and questions. It changes only in a draft.
    content TEXT NOT NULL,
    -- The version of the roll at the publication; once the list is closed, the one by which it was counted.
    roll_id TEXT REFERENCES rolls (id),
    opens_at BIGINT,
    -- The first instant at which an owner is too late.
    closes_at BIGINT,
    -- Nobody for a petition, which an owner opens.
    created_by TEXT REFERENCES accounts (id),
    created_at BIGINT NOT NULL,
    published_at BIGINT,
    ended_at BIGINT,
    -- JSON: who may answer; once the list is closed, its totals and the digest of its table.
    figures TEXT,
    cancel_reason TEXT
);

CREATE INDEX named_lists_by_community ON named_lists (community_id, id);

-- What owners said. Lines are only added: a correction and a withdrawal are lines too.
CREATE TABLE list_lines (
    -- Keyed digest of list, voter and the id that the phone drew, so that a line that is sent twice is stored once.
    id TEXT PRIMARY KEY NOT NULL,
    list_id TEXT NOT NULL REFERENCES named_lists (id),
    -- From 1, as they arrive.
    number BIGINT NOT NULL,
    -- Keyed digest of the voter's right holders.
    voter TEXT NOT NULL,
    -- JSON with flats, names, answers and comment; sealed.
    content TEXT NOT NULL,
    -- JSON with the signature, the scan's id and the agent's name; sealed.
    evidence TEXT NOT NULL,
    -- Nobody if the owner used the phone.
    entered_by TEXT REFERENCES accounts (id),
    signed_at BIGINT NOT NULL,
    recorded_at BIGINT NOT NULL,
    UNIQUE (list_id, number)
);

CREATE INDEX list_lines_by_voter ON list_lines (list_id, voter);

-- Comments on a draft, with what is published of them. The owner's words are in the line with the same id, which is erased earlier.
CREATE TABLE list_comments (
    id TEXT PRIMARY KEY NOT NULL,
    list_id TEXT NOT NULL REFERENCES named_lists (id),
    community_id TEXT NOT NULL REFERENCES communities (id),
    number BIGINT NOT NULL,
    paragraph BIGINT,
    created_at BIGINT NOT NULL,
    -- JSON: whether it is adopted, the reason, and the text as published.
    answer TEXT,
    UNIQUE (list_id, number)
);

CREATE INDEX list_comments_by_community ON list_comments (community_id);

-- The table to hand in, frozen when the list is closed. JSON; sealed.
CREATE TABLE list_tables (
    id TEXT PRIMARY KEY NOT NULL REFERENCES named_lists (id),
    sealed TEXT NOT NULL
);

-- More kinds of data are erased now, and SQLite cannot alter the check on `kind`.
CREATE TABLE erasures_of_any_kind (
    -- The id of what is erased.
    subject TEXT PRIMARY KEY NOT NULL,
    community_id TEXT NOT NULL REFERENCES communities (id),
    kind TEXT NOT NULL,
    due_at BIGINT NOT NULL,
    done_at BIGINT
);

INSERT INTO erasures_of_any_kind (subject, community_id, kind, due_at, done_at)
SELECT subject, community_id, kind, due_at, done_at FROM erasures;

DROP TABLE erasures;

ALTER TABLE erasures_of_any_kind RENAME TO erasures;

CREATE INDEX erasures_by_community ON erasures (community_id);
