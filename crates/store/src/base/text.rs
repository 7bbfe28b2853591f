//! Enums that the database stores as strings.

/// Like [`yepiao_enums::text_enum`], for an enum that is also a column.
macro_rules! column_enum {
    ($(#[$meta:meta])* $vis:vis enum $name:ident $variants:tt) => {
        yepiao_enums::text_enum! { $(#[$meta])* $vis enum $name $variants }
        yepiao_enums::text_column!($name);
    };
}
pub(crate) use column_enum;

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use diesel::connection::SimpleConnection as _;
    use diesel::sql_types::Text;
    use yepiao_assembly::board::EntryKind;
    use yepiao_assembly::convener::Convener;
    use yepiao_assembly::message::delivery::Failure;
    use yepiao_assembly::notice::posting::Seen;
    use yepiao_election::channels::approval;
    use yepiao_election::channels::line::Channel;
    use yepiao_election::log::leaf::State;
    use yepiao_election::log::opening::Maker;
    use yepiao_election::rules::{Conflict, Identification, Revote};
    use yepiao_enums::TextEnum;

    use crate::Connection;
    use crate::accounts::membership::Role;
    use crate::base::prelude::*;
    use crate::ids::PollId;

    fn words<T: TextEnum>(except: &[T]) -> BTreeSet<String> {
        let is_stored = |word: &&str| except.iter().all(|value| value.as_str() != *word);
        T::ALL.iter().map(|value| value.as_str()).filter(is_stored).map(str::to_owned).collect()
    }

    fn migrated() -> Connection {
        let mut conn = Connection::open("sqlite::memory:").unwrap();
        crate::migrate(&mut conn).unwrap();
        conn
    }

    /// Returns the values that each `CHECK (column IN (…))` constraint allows, keyed by
    /// `table.column`.
    fn allowed_values_by_column() -> BTreeMap<String, BTreeSet<String>> {
        #[derive(QueryableByName)]
        struct Table {
            #[diesel(sql_type = Text)]
            name: String,
            #[diesel(sql_type = Text)]
            sql: String,
        }

        let query = diesel::sql_query("SELECT name, sql FROM sqlite_master WHERE type = 'table'");
        let tables: Vec<Table> = query.load(&mut migrated()).unwrap();

        let mut lists = BTreeMap::new();
        for Table { name, sql } in tables {
            let sql = sql
                .split_whitespace()
                .collect::<Vec<_>>()
                .join(" ")
                .replace(" NOT NULL CHECK", " CHECK");
            for check in sql.split("TEXT CHECK (").skip(1) {
                let (column, list) = check.split_once(" IN (").unwrap();
                let list = list.split_once(')').unwrap().0.split(',');
                lists.insert(
                    format!("{name}.{}", column.trim()),
                    list.map(|word| word.trim().replace('\'', "")).collect(),
                );
            }
        }
        lists
    }

    #[test]
    fn every_check_constraint_matches_its_enum() {
        let poll_roles = words(&[Role::Chair, Role::Member, Role::Supervisor, Role::Auditor]);
        let derived_levels = [Identification::Photo, Identification::TwoWitnesses];
        let mut lists = allowed_values_by_column();
        for (column, words) in [
            ("ballots.channel", words(&[Channel::Paper])),
            ("ballots.level", words(&derived_levels)),
            ("board_entries.kind", words::<EntryKind>(&[])),
            ("board_entries.state", words::<crate::governance::board::EntryState>(&[])),
            ("candidate_orders.rule", words::<crate::voting::candidate_order::OrderRule>(&[])),
            ("cast_sessions.level", words(&derived_levels)),
            ("claims.basis", words::<crate::owners::claim::Basis>(&[])),
            ("claims.late_rejection", words::<crate::owners::claim::RejectionReason>(&[])),
            ("claims.reason", words::<crate::owners::claim::RejectionReason>(&[])),
            ("claims.state", words::<crate::owners::claim::ClaimStatus>(&[])),
            ("claims.way", words::<crate::owners::enrolment::Way>(&[])),
            ("identity_checks.method", words::<approval::Method>(&[])),
            ("opened_ballots.link", words::<approval::Link>(&[])),
            ("files.media", words::<crate::base::file::StoredMediaType>(&[])),
            ("files.owner_kind", words::<crate::base::file::OwnerKind>(&[])),
            ("identity_checks.ended", words::<crate::owners::identity_check::CheckEnd>(&[])),
            ("invitations.ended", words::<crate::accounts::invitation::InvitationEndReason>(&[])),
            ("invitations.role", words::<crate::accounts::invitation::Grant>(&[])),
            ("issues.party", words::<crate::governance::issue::Party>(&[])),
            ("raisers.kind", words::<crate::owners::raiser::StatementKind>(&[])),
            ("issues.state", words::<crate::governance::issue::IssueState>(&[])),
            ("late_owners.state", words::<crate::voting::late_owner::LateOwnerState>(&[])),
            ("logs.conflict", words::<Conflict>(&[])),
            ("logs.revote", words::<Revote>(&[])),
            ("logs.state", words::<State>(&[])),
            ("meetings.state", words::<crate::governance::meeting::MeetingState>(&[])),
            ("duty_ticks.party", words::<crate::governance::duty_tick::DutyHolder>(&[])),
            ("memberships.role", words::<Role>(&[])),
            ("messages.because", words::<Failure>(&[])),
            ("messages.state", words::<crate::owners::message::MessageStatus>(&[])),
            ("moves.state", words::<crate::upkeep::moving::MoveState>(&[])),
            ("nominations.form_queue", words::<crate::voting::nomination::FormQueue>(&[])),
            ("nominations.origin", words::<crate::voting::nomination::OriginKind>(&[])),
            ("nominations.standing", words::<crate::voting::nomination::NominationStatus>(&[])),
            ("objections.about", words::<crate::voting::objection::ObjectionTopic>(&[])),
            ("objections.decision", words::<crate::voting::objection::ObjectionDecision>(&[])),
            ("offices.kind", words::<crate::accounts::office::OfficeKind>(&[])),
            ("paper_tallies.method", words::<crate::voting::paper::CountMethod>(&[])),
            ("papers.because", words::<crate::voting::paper::InvalidReason>(&[])),
            ("papers.fate", words::<crate::voting::paper::PaperStatus>(&[])),
            ("poll_keys.purpose", words::<crate::voting::poll_key::Purpose>(&[])),
            ("poll_offices.role", poll_roles.clone()),
            ("poll_origins.convener", words::<Convener>(&[])),
            ("poll_origins.purpose", words::<crate::voting::poll_origin::Purpose>(&[])),
            ("poll_staff.role", poll_roles.clone()),
            ("poll_timers.action", words::<crate::voting::timer::TimerAction>(&[])),
            ("postings.seen", words::<Seen>(&[])),
            ("roll_imports.state", words::<crate::owners::roll_import::ImportStatus>(&[])),
            ("rolls.origin", words::<crate::owners::roll::RollOrigin>(&[])),
            ("rulings.state", words::<crate::voting::ruling::RulingState>(&[])),
            ("sessions.ended", words::<crate::accounts::session::SessionEndReason>(&[])),
            ("slip_deliveries.how", words::<crate::voting::slip_delivery::DeliveryMethod>(&[])),
            (
                "slip_deliveries_taken_back.because",
                words::<crate::voting::slip_delivery::CorrectionReason>(&[]),
            ),
            ("slips.because", words::<crate::voting::slip::VoidReason>(&[])),
            ("team_members.side", words::<crate::voting::team::Side>(&[])),
            ("voter_lists.made_by", words::<Maker>(&[])),
            ("voter_requests.wants", words::<crate::voting::voter_request::RequestKind>(&[])),
        ] {
            assert_eq!(lists.remove(column), Some(words), "{column}");
        }
        assert!(lists.is_empty(), "columns without an enum: {lists:?}");
    }

    #[test]
    fn an_unknown_enum_value_fails_with_the_column_name() {
        let mut conn = migrated();
        let sql = "PRAGMA foreign_keys = OFF; INSERT INTO photo_rules (poll_id, demand) VALUES ('p', 'sometimes')";
        conn.batch_execute(sql).unwrap();

        let error =
            crate::voting::visit::photo_rule(&mut conn, &PollId::new("p")).unwrap_err().to_string();
        assert!(error.contains("demand") && error.contains("sometimes"), "{error}");
    }
}
