-- Visitors can submit thousands of objections, issues and forms. These indexes keep other requests from reading them all.

-- Every result, and every write while a result is provisional, looks for the upheld objections.
CREATE INDEX objections_by_decision ON objections (poll_id, decision);

-- This also serves the check for duplicates, and has all that the task list needs.
DROP INDEX objections_open;
CREATE INDEX objections_open ON objections (poll_id, about, answered_at, masked_name, number, at);

CREATE INDEX issues_by_name ON issues (community_id, state, masked_name, number, id);

CREATE INDEX nominations_by_standing ON nominations (poll_id, standing, form_queue);
