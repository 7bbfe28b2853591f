-- Without this index, claiming one message sorts all that wait, and on SQLite no ballot is written meanwhile.
CREATE INDEX messages_in_order ON messages (state, urgent, at, id);
-- The new index serves its queries too. Beside it, PostgreSQL would choose the old one until it has statistics.
DROP INDEX messages_by_state;
