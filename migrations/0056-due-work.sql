-- The scheduler looks for these rows once a second. Without the indexes it would read a row of every estate each time.
CREATE INDEX rolls_by_completeness ON rolls (complete, made_at);
CREATE INDEX voter_lists_by_completeness ON voter_lists (complete, frozen_at);
CREATE INDEX communities_by_wipe ON communities (wipe_at);

-- Hundreds of polls can be due at the same moment. They are taken in this order, without sorting them for each batch.
DROP INDEX poll_timers_due;
CREATE INDEX poll_timers_due ON poll_timers (try_at, poll_id) WHERE done_at IS NULL;
