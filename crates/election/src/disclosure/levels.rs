//! Decides how prominent each remark about a result is. Pages, printouts and `yepiao verify` all
//! follow this table (protocol.md Part I, 20).

use serde::Serialize;

use super::{Addendum, Doubt, IncidentKind};
use crate::language::Text;
use crate::weight::Weight;

/// How much a remark matters to somebody who reads the result.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Level {
    /// Nothing went wrong.
    #[default]
    Fact,
    /// An irregularity that cannot change the outcome.
    Note,
    /// Something went wrong and could change the outcome, a legal period was shortened, or the
    /// result was corrected. Only this level changes a headline.
    Warning,
}

/// Everything that can be said about a result apart from its figures.
#[derive(Debug, Clone, Copy)]
pub enum Remark<'a> {
    Doubt(Doubt),
    Incident(IncidentKind),
    Addendum(&'a Addendum),
    /// A ruling that corrected the result or let it stand.
    Ruling,
    /// A ruling or recount that the result is waiting for.
    PendingRuling,
    /// Two colleagues published or finalised a result in the chair's place.
    StepByColleagues,
    /// A colleague confirmed a linked account after it had been used.
    ConfirmedLate,
    Superseded,
    Annulled,
    Miscount,
    ShortPeriod,
    CouldChange,
    /// A candidate with a staff member's name won a seat or tied for one.
    NamesakeWon,
    /// Local law puts the result in doubt, for example because it omits the official platform.
    LocalLaw,
    LongVotingPeriod,
    MissingCosigner,
    Clean,
    NotStated,
    DependsOnInvalid,
    OpenSeats,
    /// The rules prescribe an official platform, which the poll may or may not have used.
    OfficialPlatform,
    Strikes,
    Voids,
    WeakIdentification,
    SpecialEnvelopes,
    /// Background to another remark, such as an item's margin.
    Explanation,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Rule {
    Warning,
    /// A warning if the doubtful ballots together could change an outcome, and otherwise a note.
    Weighed,
    Note,
    /// A fact that is shown beside the figures.
    Figure,
    /// A fact that is shown only in the full report.
    Detail,
}

impl Remark<'_> {
    const fn rule(self) -> Rule {
        match self {
            Self::Ruling
            | Self::PendingRuling
            | Self::Superseded
            | Self::Annulled
            | Self::Miscount
            | Self::ShortPeriod
            | Self::CouldChange
            | Self::NamesakeWon
            | Self::LocalLaw
            | Self::Incident(
                IncidentKind::StaffInvited | IncidentKind::StaffReset | IncidentKind::Unlisted,
            )
            | Self::Addendum(
                Addendum::RejectedAlone { .. }
                | Addendum::NoticeUnproven { .. }
                | Addendum::Unknown,
            ) => Rule::Warning,

            Self::Doubt(
                Doubt::Voided
                | Doubt::Reverted
                | Doubt::Lost
                | Doubt::Challenged
                | Doubt::Excluded
                | Doubt::Rejected
                | Doubt::Doubled
                | Doubt::Unrecorded,
            )
            | Self::Incident(
                IncidentKind::BoxesUnchecked
                | IncidentKind::SealBroken
                | IncidentKind::BoxSealedLate
                | IncidentKind::BoxRaised
                | IncidentKind::BoxLowered,
            )
            | Self::Addendum(
                Addendum::LinkedAccounts { count: 1.., .. }
                | Addendum::ReplacementCounted { .. }
                | Addendum::OriginalCounted { .. }
                | Addendum::EntriesLost { .. }
                | Addendum::OwnersOmitted { .. }
                | Addendum::ObjectionsUpheld { weight: Weight { people: 1.., .. }, .. },
            ) => Rule::Weighed,

            Self::StepByColleagues
            | Self::ConfirmedLate
            | Self::LongVotingPeriod
            | Self::MissingCosigner
            | Self::Doubt(Doubt::Replaced)
            | Self::Incident(
                IncidentKind::BoxesDelayed
                | IncidentKind::BoxRetimed
                | IncidentKind::RejectionReversed,
            )
            | Self::Addendum(
                Addendum::LinkedAccounts { count: 0, .. }
                | Addendum::BoxAccepted { .. }
                | Addendum::SheetMisdated { .. }
                | Addendum::ObjectionsUpheld { .. },
            ) => Rule::Note,

            Self::Clean
            | Self::NotStated
            | Self::DependsOnInvalid
            | Self::OpenSeats
            | Self::OfficialPlatform
            | Self::Strikes
            | Self::Voids
            | Self::WeakIdentification
            | Self::SpecialEnvelopes
            | Self::Addendum(Addendum::TicksUnmatched { .. } | Addendum::SignedBallots)
            | Self::Doubt(Doubt::Unreturned) => Rule::Figure,

            Self::Explanation
            | Self::Incident(
                IncidentKind::OwnersChanged
                | IncidentKind::WeightsKept
                | IncidentKind::DoubleSettled
                | IncidentKind::EnvelopeUnsigned
                | IncidentKind::EnvelopeNotTheVoter
                | IncidentKind::EnvelopeTorn
                | IncidentKind::EnvelopeSpoiled
                | IncidentKind::EnvelopeFaulty
                | IncidentKind::EnvelopeLate
                | IncidentKind::EnvelopeSuperseded
                | IncidentKind::EnvelopeDuplicate
                | IncidentKind::OpenedLate
                | IncidentKind::StaffAdded
                | IncidentKind::ServiceTrustee,
            )
            | Self::Addendum(
                Addendum::BoxesExcluded { .. }
                | Addendum::BoxesUnsafe { .. }
                | Addendum::StaffNamesake { .. },
            ) => Rule::Detail,
        }
    }
}

/// One remark in words. It can contain names and reasons that people typed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Line {
    /// The position of the item, unless the line concerns the whole poll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub item: Option<usize>,
    pub level: Level,
    /// Whether this is a fact that belongs beside the figures.
    pub with_figures: bool,
    /// Whether the API reports this in another field, from which pages show it.
    #[serde(skip)]
    pub has_own_field: bool,
    pub zh: String,
    pub en: String,
}

impl Line {
    /// Creates a line without weighing it, so a remark about ballots is taken to be decisive.
    pub fn new<S: Into<String>>(remark: Remark<'_>, text: Text<S>) -> Self {
        Self::weighed(remark, text.map(Into::into), true)
    }

    pub(super) fn weighed(remark: Remark<'_>, [zh, en]: Text<String>, could_change: bool) -> Self {
        let rule = remark.rule();
        let level = match rule {
            Rule::Warning => Level::Warning,
            Rule::Weighed if could_change => Level::Warning,
            Rule::Weighed | Rule::Note => Level::Note,
            Rule::Figure | Rule::Detail => Level::Fact,
        };

        Self {
            item: None,
            level,
            with_figures: rule == Rule::Figure,
            has_own_field: matches!(
                remark,
                Remark::Ruling
                    | Remark::PendingRuling
                    | Remark::StepByColleagues
                    | Remark::LocalLaw
            ),
            zh,
            en,
        }
    }

    pub fn about_item(self, position: usize) -> Self {
        let number = position.saturating_add(1);
        Self {
            item: Some(position),
            zh: format!("第 {number} 项：{}", self.zh),
            en: format!("Item {number}: {}", self.en),
            ..self
        }
    }
}
