//! Enums that the database stores as strings.

use std::error::Error;

use diesel::backend::Backend;
use diesel::deserialize::{self, FromSql};
use diesel::sql_types::Text;

use crate::assembly::board::{EntryKind, Origin};
use crate::assembly::convener::Convener;
use crate::assembly::course::Phase;
use crate::assembly::duties::Duty;
use crate::assembly::list;
use crate::assembly::message::delivery::Failure;
use crate::assembly::notice::posting::Seen;
use crate::assembly::notice::{self};
use crate::assembly::petition::PetitionKind;
use crate::assembly::relay::Enterer;
use crate::election::channels::line::Channel;
use crate::election::log::leaf::State;
use crate::election::log::opening::Maker;
use crate::election::log::rules::{ConflictRule, RevoteRule};
use crate::election::roll::UnitUse;
use crate::election::rules::Identification;

/// An enum with one stable string for each variant, used in the database and in the API.
pub(crate) trait TextEnum: Copy + 'static {
    /// All values.
    const ALL: &'static [Self];

    /// The variant's string form.
    fn as_str(self) -> &'static str;

    /// Parses a variant from its string form.
    fn parse(text: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|value| value.as_str() == text)
    }
}

/// Defines a [`TextEnum`] that can be a column and a JSON field. A variant's string is its name in snake case, unless it is set
/// with `Variant = "text"`.
macro_rules! text_enum {
    ($(#[$meta:meta])* $vis:vis enum $name:ident { $($(#[$doc:meta])* $variant:ident $(= $word:literal)?),+ $(,)? }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[derive(strum::IntoStaticStr, strum::VariantArray)]
        #[serde(rename_all = "snake_case")]
        #[strum(serialize_all = "snake_case")]
        $vis enum $name {
            $($(#[$doc])* $(#[serde(rename = $word)] #[strum(serialize = $word)])? $variant),+
        }

        impl $name {
            /// The variant's string form.
            $vis fn as_str(self) -> &'static str {
                self.into()
            }
        }

        impl $crate::store::TextEnum for $name {
            const ALL: &'static [Self] = <Self as strum::VariantArray>::VARIANTS;

            fn as_str(self) -> &'static str {
                Self::as_str(self)
            }
        }

        $crate::store::text_column!($name);
    };
}
pub(crate) use text_enum;

/// Maps a [`TextEnum`] to the SQL type `Text`, for both SQLite and PostgreSQL.
macro_rules! text_column {
    ($($name:ty),+) => {$(
        const _: () = {
            use diesel::backend::Backend;
            use diesel::deserialize::FromSql;
            use diesel::serialize::{Output, ToSql};
            use diesel::sql_types::Text;

            #[derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow)]
            #[diesel(foreign_derive, sql_type = Text)]
            #[allow(dead_code, reason = "only tells the derives which type is meant")]
            struct Proxy($name);

            impl<DB: Backend> ToSql<Text, DB> for $name
            where
                str: ToSql<Text, DB>,
            {
                fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, DB>) -> diesel::serialize::Result {
                    <str as ToSql<Text, DB>>::to_sql($crate::store::TextEnum::as_str(*self), out)
                }
            }

            impl<DB: Backend> FromSql<Text, DB> for $name
            where
                String: FromSql<Text, DB>,
            {
                fn from_sql(value: DB::RawValue<'_>) -> diesel::deserialize::Result<Self> {
                    $crate::store::parse_text_enum::<Self, DB>(value)
                }
            }
        };
    )+};
}
pub(crate) use text_column;

/// Parses an enum from a text column. Diesel adds the column's name to the error.
pub(crate) fn parse_text_enum<T: TextEnum, DB: Backend>(value: DB::RawValue<'_>) -> deserialize::Result<T>
where
    String: FromSql<Text, DB>,
{
    let word = <String as FromSql<Text, DB>>::from_sql(value)?;
    T::parse(&word).ok_or_else(|| Box::<dyn Error + Send + Sync>::from(format!("unknown word {word:?}")))
}

/// Implements [`TextEnum`] for an enum from a lower layer, using its `ALL` and `word()` or the strings passed to the macro.
macro_rules! impl_text_enum {
    ($name:ty) => {
        impl TextEnum for $name {
            const ALL: &'static [Self] = &<$name>::ALL;

            fn as_str(self) -> &'static str {
                self.word()
            }
        }
    };
    ($name:ty { $($variant:ident = $word:literal),+ }) => {
        impl TextEnum for $name {
            const ALL: &'static [Self] = &[$(Self::$variant),+];

            fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $word),+
                }
            }
        }
    };
}

impl TextEnum for Duty {
    const ALL: &'static [Self] = <Self as strum::VariantArray>::VARIANTS;

    fn as_str(self) -> &'static str {
        self.into()
    }
}

impl_text_enum!(Phase);
impl_text_enum!(notice::Kind);
impl_text_enum!(Seen);
impl_text_enum!(EntryKind {
    Notice = "notice", Rules = "rules", Decision = "decision", ServiceContract = "service_contract", Contract = "contract",
    Fund = "fund", Committee = "committee", Expenses = "expenses", Accounts = "accounts"
});
impl_text_enum!(Origin { Typed = "typed", Meeting = "meeting", Term = "term", Result = "result", Setting = "setting" });
impl_text_enum!(Enterer {
    Chair = "chair",
    Member = "member",
    Supervisor = "supervisor",
    Operator = "operator",
    Staff = "staff",
    Director = "director",
    CommitteeMember = "committee_member"
});
text_column!(EntryKind, Origin, Enterer);
impl_text_enum!(Channel { Electronic = "electronic", Paper = "paper", Assisted = "assisted" });
impl_text_enum!(ConflictRule { FirstValid = "first_valid", Paper = "paper" });
impl_text_enum!(Convener {
    PreparatoryGroup = "preparatory_group", OwnersCommittee = "owners_committee", RenewalGroup = "renewal_group",
    ManagementBoard = "management_board", ResidentsCommittee = "residents_committee", StreetOffice = "street_office"
});
impl_text_enum!(Failure { Refused = "refused", Undeliverable = "undeliverable", Attempts = "attempts", Expired = "expired" });
impl_text_enum!(Identification { Sms = "sms", Witness = "witness", Official = "official", Digits = "digits" });
impl_text_enum!(list::Purpose { Opinion = "opinion", Comments = "comments", Petition = "petition", SignedVote = "signed_vote" });
text_column!(list::Purpose);
impl_text_enum!(Maker { Authority = "authority", Service = "service" });
impl_text_enum!(PetitionKind { Meeting = "meeting", Recall = "recall", FirstMeeting = "first_meeting" });
text_column!(PetitionKind);
impl_text_enum!(RevoteRule { No = "no", Once = "once", UntilClose = "until_close" });
impl_text_enum!(State {
    Closed = "closed", Counted = "counted", Published = "published", Final = "final", Filed = "filed", Cancelled = "cancelled"
});
impl_text_enum!(UnitUse { Residential = "residential", Shop = "shop", Parking = "parking", Storage = "storage" });

text_column!(Phase, notice::Kind, Seen, Channel, ConflictRule, Convener, Failure, Identification, Maker, RevoteRule, State);

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use diesel::connection::SimpleConnection as _;

    use super::*;
    use crate::store::accounts::membership::Role;
    use crate::store::base::prelude::*;
    use crate::store::{self, Connection};

    fn words<T: TextEnum>(except: &[T]) -> BTreeSet<String> {
        let is_stored = |word: &&str| except.iter().all(|value| value.as_str() != *word);
        T::ALL.iter().map(|value| value.as_str()).filter(is_stored).map(str::to_owned).collect()
    }

    fn migrated() -> Connection {
        let mut conn = Connection::open("sqlite::memory:").unwrap();
        store::migrate(&mut conn).unwrap();
        conn
    }

    /// The words of every `column TEXT … CHECK (column IN (…))`, by `table.column`.
    fn check_lists() -> BTreeMap<String, BTreeSet<String>> {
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
            let sql = sql.split_whitespace().collect::<Vec<_>>().join(" ").replace(" NOT NULL CHECK", " CHECK");
            for check in sql.split("TEXT CHECK (").skip(1) {
                let (column, list) = check.split_once(" IN (").unwrap();
                let list = list.split_once(')').unwrap().0.split(',');
                lists.insert(format!("{name}.{}", column.trim()), list.map(|word| word.trim().replace('\'', "")).collect());
            }
        }
        lists
    }

    #[test]
    fn every_constrained_column_has_an_enum_with_its_words() {
        let poll_roles = words(&[Role::Chair, Role::Member, Role::Supervisor, Role::Auditor]);
        let mut lists = check_lists();
        for (column, words) in [
            ("ballots.channel", words(&[Channel::Paper])),
            ("ballots.level", words::<Identification>(&[])),
            ("board_entries.kind", words::<EntryKind>(&[])),
            ("board_entries.state", words::<store::governance::board::EntryState>(&[])),
            ("candidate_orders.rule", words::<store::voting::candidate_order::OrderRule>(&[])),
            ("cast_sessions.level", words::<Identification>(&[])),
            ("claims.basis", words::<store::owners::claim::Basis>(&[])),
            ("claims.reason", words::<store::owners::claim::RejectionReason>(&[])),
            ("claims.state", words::<store::owners::claim::ClaimStatus>(&[])),
            ("files.media", words::<store::base::file::StoredMediaType>(&[])),
            ("files.owner_kind", words::<store::base::file::OwnerKind>(&[])),
            ("invitations.ended", words::<store::accounts::invitation::InvitationEndReason>(&[])),
            ("invitations.role", words::<store::accounts::invitation::Grant>(&[])),
            ("issues.party", words::<store::governance::issue::Party>(&[])),
            ("raisers.kind", words::<store::owners::raiser::StatementKind>(&[])),
            ("issues.state", words::<store::governance::issue::IssueState>(&[])),
            ("logs.conflict", words::<ConflictRule>(&[])),
            ("logs.revote", words::<RevoteRule>(&[])),
            ("logs.state", words::<State>(&[])),
            ("meetings.state", words::<store::governance::meeting::MeetingState>(&[])),
            ("duty_ticks.party", words::<store::governance::duty_tick::DutyHolder>(&[])),
            ("memberships.role", words::<Role>(&[])),
            ("messages.because", words::<Failure>(&[])),
            ("messages.state", words::<store::owners::message::MessageStatus>(&[])),
            ("moves.state", words::<store::upkeep::moving::MoveState>(&[])),
            ("nominations.origin", words::<store::voting::nomination::OriginKind>(&[])),
            ("nominations.standing", words::<store::voting::nomination::NominationStatus>(&[])),
            ("objections.about", words::<store::voting::objection::ObjectionTopic>(&[])),
            ("objections.decision", words::<store::voting::objection::ObjectionDecision>(&[])),
            ("offices.kind", words::<store::accounts::office::OfficeKind>(&[])),
            ("papers.because", words::<store::voting::paper::InvalidReason>(&[])),
            ("papers.fate", words::<store::voting::paper::PaperStatus>(&[])),
            ("poll_keys.purpose", words::<store::voting::poll_key::Purpose>(&[])),
            ("poll_offices.role", poll_roles.clone()),
            ("poll_origins.convener", words::<Convener>(&[])),
            ("poll_staff.role", poll_roles.clone()),
            ("poll_timers.action", words::<store::voting::timer::TimerAction>(&[])),
            ("postings.seen", words::<Seen>(&[])),
            ("roll_imports.state", words::<store::owners::roll_import::ImportStatus>(&[])),
            ("rolls.origin", words::<store::owners::roll::RollOrigin>(&[])),
            ("sessions.ended", words::<store::accounts::session::SessionEndReason>(&[])),
            ("slip_deliveries.how", words::<store::voting::slip_delivery::DeliveryMethod>(&[])),
            ("slip_deliveries_taken_back.because", words::<store::voting::slip_delivery::CorrectionReason>(&[])),
            ("slips.because", words::<store::voting::slip::VoidReason>(&[])),
            ("voter_lists.made_by", words::<Maker>(&[])),
            ("voter_requests.wants", words::<store::voting::voter_request::RequestKind>(&[])),
        ] {
            assert_eq!(lists.remove(column), Some(words), "{column}");
        }
        assert!(lists.is_empty(), "columns without an enum: {lists:?}");
    }

    #[test]
    fn an_unknown_word_is_an_error_that_names_its_column() {
        let mut conn = migrated();
        let sql = "PRAGMA foreign_keys = OFF; INSERT INTO photo_rules (poll_id, demand) VALUES ('p', 'sometimes')";
        conn.batch_execute(sql).unwrap();
        let error = store::voting::visit::photo_rule(&mut conn, "p").unwrap_err().to_string();
        assert!(error.contains("demand") && error.contains("sometimes"), "{error}");
    }
}
