//! The SQL migrations, which SQLite and PostgreSQL share.
//!
//! This folder is a crate because `cargo package` cannot include files from outside a package.

/// All migrations in order, each as number, name and SQL.
pub const MIGRATIONS: &[(i64, &str, &str)] = &[
    (1, "people", include_str!("0001-people.sql")),
    (2, "rolls", include_str!("0002-rolls.sql")),
    (3, "polls", include_str!("0003-polls.sql")),
    (4, "messages", include_str!("0004-messages.sql")),
    (5, "files", include_str!("0005-files.sql")),
    (6, "claims", include_str!("0006-claims.sql")),
    (7, "nominations", include_str!("0007-nominations.sql")),
    (8, "notices", include_str!("0008-notices.sql")),
    (10, "opening", include_str!("0010-opening.sql")),
    (11, "log", include_str!("0011-log.sql")),
    (12, "paper", include_str!("0012-paper.sql")),
    (13, "counting", include_str!("0013-counting.sql")),
    (14, "denials", include_str!("0014-denials.sql")),
    (15, "contacts", include_str!("0015-contacts.sql")),
    (16, "revotes", include_str!("0016-revotes.sql")),
    (18, "frozen-phones", include_str!("0018-frozen-phones.sql")),
    (19, "tie-lots", include_str!("0019-tie-lots.sql")),
    (20, "import-base", include_str!("0020-import-base.sql")),
    (21, "remote-slips", include_str!("0021-remote-slips.sql")),
    (22, "slip-deliveries", include_str!("0022-slip-deliveries.sql")),
    (23, "official", include_str!("0023-official.sql")),
    (24, "slip-messages", include_str!("0024-slip-messages.sql")),
    (25, "slip-printers", include_str!("0025-slip-printers.sql")),
    (26, "rehearsals", include_str!("0026-rehearsals.sql")),
    (28, "people", include_str!("0028-people.sql")),
    (29, "code-turns", include_str!("0029-code-turns.sql")),
    (30, "machines", include_str!("0030-machines.sql")),
    (31, "large-estates", include_str!("0031-large-estates.sql")),
    (32, "roll-words", include_str!("0032-roll-words.sql")),
    (33, "lost-receipts", include_str!("0033-lost-receipts.sql")),
    (34, "doors", include_str!("0034-doors.sql")),
    (35, "filing", include_str!("0035-filing.sql")),
    (36, "reminder-requests", include_str!("0036-reminder-requests.sql")),
    (37, "slips-by-voter", include_str!("0037-slips-by-voter.sql")),
    (38, "messages-in-order", include_str!("0038-messages-in-order.sql")),
    (39, "voter-requests", include_str!("0039-voter-requests.sql")),
    (40, "failover", include_str!("0040-failover.sql")),
    (41, "record-readme", include_str!("0041-record-readme.sql")),
    (42, "poll-offices", include_str!("0042-poll-offices.sql")),
    (43, "erasures", include_str!("0043-erasures.sql")),
    (44, "sms-providers", include_str!("0044-sms-providers.sql")),
    (45, "poll-agenda", include_str!("0045-poll-agenda.sql")),
    (46, "next-vote", include_str!("0046-next-vote.sql")),
    (47, "named-lists", include_str!("0047-named-lists.sql")),
    (48, "petitions", include_str!("0048-petitions.sql")),
    (49, "list-shares", include_str!("0049-list-shares.sql")),
    (50, "terms", include_str!("0050-terms.sql")),
    (51, "meetings", include_str!("0051-meetings.sql")),
    (52, "board", include_str!("0052-board.sql")),
    (53, "issues", include_str!("0053-issues.sql")),
    (54, "moves", include_str!("0054-moves.sql")),
    (55, "offices", include_str!("0055-offices.sql")),
    (56, "due-work", include_str!("0056-due-work.sql")),
    (57, "city-indexes", include_str!("0057-city-indexes.sql")),
    (58, "list-ends", include_str!("0058-list-ends.sql")),
    (59, "phone-changes", include_str!("0059-phone-changes.sql")),
    (60, "take-downs", include_str!("0060-take-downs.sql")),
    (61, "petition-reach", include_str!("0061-petition-reach.sql")),
    (62, "petition-rules", include_str!("0062-petition-rules.sql")),
    (63, "lookups", include_str!("0063-lookups.sql")),
    (64, "budgets", include_str!("0064-budgets.sql")),
    (65, "alerts", include_str!("0065-alerts.sql")),
    (66, "sign-ins", include_str!("0066-sign-ins.sql")),
    (67, "sms-health", include_str!("0067-sms-health.sql")),
    (68, "undone-take-downs", include_str!("0068-undone-take-downs.sql")),
    (69, "marks-of-polls", include_str!("0069-marks-of-polls.sql")),
    (70, "rolls-in-quota", include_str!("0070-rolls-in-quota.sql")),
    (71, "holiday-years", include_str!("0071-holiday-years.sql")),
    (72, "entered-codes", include_str!("0072-entered-codes.sql")),
    (73, "board-marks", include_str!("0073-board-marks.sql")),
    (74, "time-stamps", include_str!("0074-time-stamps.sql")),
    (75, "petition-polls", include_str!("0075-petition-polls.sql")),
    (76, "list-evidence", include_str!("0076-list-evidence.sql")),
    (77, "office-addresses", include_str!("0077-office-addresses.sql")),
    (78, "claim-phones", include_str!("0078-claim-phones.sql")),
    (79, "raisers", include_str!("0079-raisers.sql")),
    (80, "request-callbacks", include_str!("0080-request-callbacks.sql")),
    (82, "namesakes", include_str!("0082-namesakes.sql")),
    (83, "meanings", include_str!("0083-meanings.sql")),
    (84, "slip-origins", include_str!("0084-slip-origins.sql")),
    (85, "public-url", include_str!("0085-public-url.sql")),
    (86, "identity-checks", include_str!("0086-identity-checks.sql")),
    (87, "nomination-forms", include_str!("0087-nomination-forms.sql")),
    (89, "teams", include_str!("0089-teams.sql")),
    (91, "initiator-sign-out", include_str!("0091-initiator-sign-out.sql")),
    (92, "rulings", include_str!("0092-rulings.sql")),
    (93, "box-scans", include_str!("0093-box-scans.sql")),
    (95, "service-key", include_str!("0095-service-key.sql")),
    (96, "account-events", include_str!("0096-account-events.sql")),
    (97, "owner-changes", include_str!("0097-owner-changes.sql")),
    (98, "authenticators", include_str!("0098-authenticators.sql")),
    (99, "unsupported-places", include_str!("0099-unsupported-places.sql")),
    (100, "token-scopes", include_str!("0100-token-scopes.sql")),
    (101, "supplements-and-repeats", include_str!("0101-supplements-and-repeats.sql")),
    (102, "clock-doubts", include_str!("0102-clock-doubts.sql")),
    (103, "count-methods", include_str!("0103-count-methods.sql")),
    (104, "box-ticks", include_str!("0104-box-ticks.sql")),
    (105, "place-revisions", include_str!("0105-place-revisions.sql")),
    (106, "events", include_str!("0106-events.sql")),
    (107, "synced-versions", include_str!("0107-synced-versions.sql")),
    (108, "pending-scans", include_str!("0108-pending-scans.sql")),
    (112, "public-sms-results", include_str!("0112-public-sms-results.sql")),
    (114, "first-meetings", include_str!("0114-first-meetings.sql")),
    (120, "roll-checksums", include_str!("0120-roll-checksums.sql")),
    (123, "flood-indexes", include_str!("0123-flood-indexes.sql")),
    (124, "record-editions", include_str!("0124-record-editions.sql")),
    (125, "official-totals", include_str!("0125-official-totals.sql")),
    (126, "enrolments", include_str!("0126-enrolments.sql")),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_migration_file_is_registered() {
        let mut files: Vec<String> = std::fs::read_dir(env!("CARGO_MANIFEST_DIR"))
            .unwrap()
            .map(|entry| entry.unwrap().file_name().into_string().unwrap())
            .filter(|name| name.ends_with(".sql"))
            .collect();
        files.sort();

        let known: Vec<String> =
            MIGRATIONS.iter().map(|(number, name, _)| format!("{number:04}-{name}.sql")).collect();
        assert_eq!(files, known);
    }
}
