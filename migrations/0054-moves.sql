-- `yepiao move`. Both databases keep a row with the same id, by which an interrupted move knows its two ends again.
CREATE TABLE moves (
    id TEXT PRIMARY KEY NOT NULL,
    -- The new database: awaited, then arrived. The old one: left.
    state TEXT NOT NULL CHECK (state IN ('awaited', 'arrived', 'left'))
);
