//! The JSON types for the public view of a poll.

use serde::Serialize;
use utoipa::ToSchema;
use yepiao_election::log::loss::Loss;
use yepiao_flows::upkeep::retention::record::Audience;
use yepiao_flows::voting::convening::polls;
use yepiao_macros::response;
use yepiao_store::Timestamp;
use yepiao_store::ids::PollId;

use crate::Rfc3339;
use crate::state::clock::to_rfc3339;
use crate::views::polls::PollSummary;
use crate::views::rolls::LateOwner;

/// A poll as shown to visitors.
#[response]
pub struct PublicPoll {
    #[serde(flatten)]
    summary: PollSummary,
    /// The name by which the community is commonly known.
    community_name: String,
    /// Whether the poll belongs to a rehearsal. Its community then has no public page.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    rehearsal: bool,
    /// Whether the voting period ended before voting was opened. The state stays `announced` until
    /// the poll is cancelled.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    never_began: bool,
    /// Whether voting did not open at the announced time, or will not open automatically because
    /// the notice was posted late.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    start_delayed: bool,
    /// If the notice was posted late, the day after the notice period ends. The chair can open
    /// voting on that day.
    #[schema(format = Date)]
    expected_start: Option<String>,
    /// The id of a later public poll that repeats this poll's undecided questions.
    repeated_by: Option<String>,
    /// Whether the roll has corrections that are currently public.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    roll_corrected: bool,
    /// The flats whose owner registered after the announcement and may vote. Missing if there are
    /// none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    late_owners: Vec<LateOwner>,
    /// How many in-person checks were made in the community from 180 days before the poll became
    /// public until the end of voting, including those that were replaced or revoked. Missing if the
    /// poll does not accept checks made in advance.
    identity_checks: Option<i64>,
    /// The number of voters whose verification codes go to a phone number that staff added or
    /// changed in the 90 days before the roll was frozen. Missing if there are none.
    changed_phones: Option<i64>,
    /// Entries that were lost when the log was restored from a backup. Anyone who voted in the lost
    /// period has to vote again.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    losses: Vec<LostEntries>,
    /// How many receipts for lost ballots were submitted. Missing if there are none.
    lost_receipts: Option<u64>,
    // This field has no doc comment, because one would make the generated schema both a string and
    // an object.
    #[schema(inline)]
    record_access: RecordAccess,
    /// The time until which the record is public. Missing until the poll is final or cancelled.
    record_public_until: Option<Rfc3339>,
    /// Lists every time the log was restored from a backup or a standby, even if no loss is known.
    /// Anyone who voted after `since` should check their ballot.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    restorations: Vec<LogRestoration>,
    /// The nomination deadline that was announced to owners. Present only in the states
    /// `roll_published` and `nominating`. Even after this deadline, nominations are accepted until
    /// the candidates are published.
    nomination_ends: Option<Rfc3339>,
    /// Whether owners can request a new slip or a paper ballot. This is possible from when the
    /// slips are generated until voting ends.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    takes_requests: bool,
    /// Whether owners who are away can ask for their slip by SMS.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    slip_by_sms: bool,
}

/// A restore of the public log from a backup or standby.
#[response]
pub struct LogRestoration {
    /// The number of entries in the restored log.
    entries: i64,
    /// The time of the last restored entry. Missing if the restored log was empty.
    since: Option<Rfc3339>,
    /// When the log was resumed; missing while it is paused.
    resumed_at: Option<Rfc3339>,
}

/// Who can download a record: anybody, the community's staff and owners, or nobody.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum RecordAccess {
    Public,
    Restricted,
    Erased,
}

/// Entries that were lost from the public log.
#[response]
pub struct LostEntries {
    /// The zero-based index of the entry that records the loss.
    index: u64,
    /// The number of lost entries.
    entries: u64,
    /// The time of the last entry before the loss. Missing if the whole log was lost.
    since: Option<Rfc3339>,
}

impl PublicPoll {
    /// Builds the view from the poll, its community and the entries that were lost from its log.
    pub fn new(
        poll: &polls::Poll,
        community: &yepiao_store::accounts::community::Community,
        losses: &[(Loss, Option<Timestamp>)],
        lost_receipts: u64,
        audience: Audience,
        public_until: Option<Timestamp>,
    ) -> Self {
        let to_lost_entries = |(loss, since): &(Loss, Option<Timestamp>)| LostEntries {
            index: loss.index,
            entries: loss.size.saturating_sub(loss.kept),
            since: since.map(to_rfc3339),
        };

        Self {
            summary: poll.into(),
            community_name: community.name.clone(),
            losses: losses.iter().map(to_lost_entries).collect(),
            lost_receipts: (lost_receipts > 0).then_some(lost_receipts),
            restorations: Vec::new(),
            nomination_ends: None,
            rehearsal: community.rehearsal_of.is_some(),
            never_began: false,
            start_delayed: false,
            expected_start: None,
            repeated_by: None,
            takes_requests: false,
            slip_by_sms: false,
            roll_corrected: false,
            late_owners: Vec::new(),
            identity_checks: None,
            changed_phones: None,
            record_access: match audience {
                Audience::Public => RecordAccess::Public,
                Audience::StaffAndOwners => RecordAccess::Restricted,
                Audience::Nobody => RecordAccess::Erased,
            },
            record_public_until: public_until.map(to_rfc3339),
        }
    }

    /// Adds the deadline for nominations.
    pub fn with_nomination_end(self, end: Option<Timestamp>) -> Self {
        Self { nomination_ends: end.map(to_rfc3339), ..self }
    }

    pub fn with_offer(
        self,
        offer: yepiao_flows::voting::balloting::casting::requests::Offer,
    ) -> Self {
        Self { takes_requests: offer.takes_requests, slip_by_sms: offer.has_slip_by_sms, ..self }
    }

    /// Sets whether voting is delayed, and whether the voting period ended before it was opened.
    pub fn with_delay(self, poll: &polls::Poll, now: Timestamp) -> Self {
        let expected_start = poll.find_expected_start(now).map(|day| day.to_string());
        Self {
            never_began: poll.has_lapsed(now),
            start_delayed: poll.is_start_delayed(now),
            expected_start,
            ..self
        }
    }

    pub fn with_repeat(self, repeated_by: Option<PollId>) -> Self {
        Self { repeated_by: repeated_by.map(String::from), ..self }
    }

    /// Sets whether the roll has public corrections.
    pub fn with_roll_corrected(self, roll_corrected: bool) -> Self {
        Self { roll_corrected, ..self }
    }

    /// Sets the number of in-person checks made in advance.
    #[must_use]
    pub fn with_identity_checks(self, identity_checks: Option<i64>) -> Self {
        Self { identity_checks, ..self }
    }

    /// Adds the owners who were approved after the announcement.
    #[must_use]
    pub fn with_late_owners(self, late_owners: Vec<LateOwner>) -> Self {
        Self { late_owners, ..self }
    }

    /// Sets how many voters on the locked roll have a phone number that staff had changed.
    pub fn with_changed_phones(self, count: i64) -> Self {
        Self { changed_phones: (count > 0).then_some(count), ..self }
    }

    /// Adds one entry for each time that the poll's log was restored from a backup or a standby.
    pub fn with_restorations(
        self,
        rows: &[yepiao_store::voting::restoration::RestoredLog],
    ) -> Self {
        let restorations = rows.iter().map(|row| LogRestoration {
            entries: row.kept,
            since: row.kept_until.map(to_rfc3339),
            resumed_at: row.confirmed_at.map(to_rfc3339),
        });
        Self { restorations: restorations.collect(), ..self }
    }
}
