-- What version 2 of the package adds to a poll. A poll without a row has none of it.
CREATE TABLE poll_agendas (
    poll_id TEXT NOT NULL PRIMARY KEY REFERENCES polls (id),
    -- JSON array of the buildings and stairs that decide alone. Empty: the whole estate.
    extent TEXT NOT NULL,
    -- JSON array of the annexes of the whole poll. Those of an item are in `polls.items`.
    annexes TEXT NOT NULL,
    -- For a run-off: the poll of the first round.
    follows TEXT REFERENCES polls (id)
);

CREATE INDEX poll_agendas_by_follows ON poll_agendas (follows);
