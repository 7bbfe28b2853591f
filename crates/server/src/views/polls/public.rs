//! The JSON types for the public view of a poll.

use yepiao_flows::Result;
use yepiao_flows::upkeep::retention::record::{self, Audience};
use yepiao_flows::voting::balloting::casting::requests;
use yepiao_flows::voting::balloting::opening::voters;
use yepiao_flows::voting::balloting::{check_offer, late_owners};
use yepiao_flows::voting::convening::{log, polls};
use yepiao_flows::voting::results::repeat;
use yepiao_store::accounts::community::Community;

use crate::prelude::*;
use crate::views::agenda::convert_all;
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
struct LogRestoration {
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
struct LostEntries {
    /// The zero-based index of the entry that records the loss.
    index: u64,
    /// The number of lost entries.
    entries: u64,
    /// The time of the last entry before the loss. Missing if the whole log was lost.
    since: Option<Rfc3339>,
}

impl PublicPoll {
    pub fn load(ctx: &mut Context<'_>, poll: &polls::Poll, community: Community) -> Result<Self> {
        let record_access = match record::audience(ctx, poll)? {
            Audience::Public => RecordAccess::Public,
            Audience::StaffAndOwners => RecordAccess::Restricted,
            Audience::Nobody => RecordAccess::Erased,
        };
        let deadlines = polls::retention_deadlines(ctx, poll)?;

        let losses = log::losses(ctx, &poll.row.id)?.into_iter().map(|(loss, since)| LostEntries {
            index: loss.index,
            entries: loss.size.saturating_sub(loss.kept),
            since: since.map(to_rfc3339),
        });
        let lost_receipts = log::lost_receipts::count(ctx, &poll.row.id)?;
        let restores = log::list_restores(ctx, &poll.row.id)?;
        let restorations = restores.iter().map(|row| LogRestoration {
            entries: row.kept,
            since: row.kept_until.map(to_rfc3339),
            resumed_at: row.confirmed_at.map(to_rfc3339),
        });

        let offer = requests::find_offer(ctx, poll)?;
        let changed_phones = voters::count_changed_phones(ctx, &poll.row.id)?;

        Ok(Self {
            summary: poll.into(),
            community_name: community.name,
            rehearsal: community.rehearsal_of.is_some(),
            never_began: poll.has_lapsed(ctx.now),
            start_delayed: poll.is_start_delayed(ctx.now),
            expected_start: poll.find_expected_start(ctx.now).map(|day| day.to_string()),
            repeated_by: repeat::find_public_repeat(ctx, poll)?.map(String::from),
            roll_corrected: polls::has_public_corrections(ctx, poll)?,
            late_owners: convert_all(late_owners::list_disclosures(ctx, poll)?),
            identity_checks: check_offer::count_checks(ctx, poll)?,
            changed_phones: (changed_phones > 0).then_some(changed_phones),
            losses: losses.collect(),
            lost_receipts: (lost_receipts > 0).then_some(lost_receipts),
            record_access,
            record_public_until: deadlines.map(|deadlines| to_rfc3339(deadlines.record_until)),
            restorations: restorations.collect(),
            nomination_ends: polls::find_nomination_end(ctx, poll)?.map(to_rfc3339),
            takes_requests: offer.takes_requests,
            slip_by_sms: offer.has_slip_by_sms,
        })
    }
}
