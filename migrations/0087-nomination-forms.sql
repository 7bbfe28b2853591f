-- A row with a queue is a form that was sent without any proof of identity. Its holder is empty, and
-- it becomes a nomination only when a reviewer has seen the sender and the queue is cleared.
ALTER TABLE nominations ADD COLUMN form_queue TEXT CHECK (form_queue IN ('ordinary', 'bulk'));

CREATE INDEX nominations_by_queue ON nominations (poll_id, form_queue, id);
