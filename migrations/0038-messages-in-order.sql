-- Without this index, claiming one message sorts all that wait, and on SQLite no ballot is written meanwhile.
CREATE INDEX messages_in_order ON messages (state, urgent, at, id);
