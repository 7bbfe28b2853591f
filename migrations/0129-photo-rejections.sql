-- A registration that has changed the roll stays confirmed when it is rejected.
ALTER TABLE claims ADD COLUMN late_rejection TEXT CHECK (late_rejection IN ('not_proven', 'unreadable', 'other_holder', 'unit_unknown', 'repeated', 'nothing_to_change'));
