-- Set if the community uses the national rules only because its own place has no rule set.
ALTER TABLE communities ADD COLUMN unsupported_place TEXT;
