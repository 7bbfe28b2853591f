-- How the cost of a signed vote is shared. The id is the list's.
CREATE TABLE list_shares (
    id TEXT PRIMARY KEY NOT NULL REFERENCES named_lists (id),
    -- JSON: the amount, and what a flat pays on each floor. It is public.
    summary TEXT NOT NULL,
    -- Sealed JSON: the flats that pay, with their weights. NULL once the list's personal data are erased.
    payers TEXT
);
