//! Applies mandates to votes: decides whether an agent's envelope is accepted, and adds the mandate
//! to the record.

use yepiao_election::envelope::{Help, Note, Representation};
use yepiao_store::voting::mandate;
use yepiao_store::voting::mandate::MandateKind;

use crate::base::prelude::*;
use crate::voting::balloting::mandates::{
    Context, Mandate, Poll, Refusal, Terms, documents, folder_name,
};
use crate::voting::balloting::paper::{EnvelopeVerdict, list_replacements};

/// Returns the mandate, if any, that applies to a valid envelope received at `received_at`. If the
/// voter has an agent, the teller must state who signed the envelope.
pub(crate) fn find_for_envelope(
    ctx: &mut Context<'_>,
    poll: &Poll,
    number: i64,
    envelope: EnvelopeVerdict,
    received_at: Timestamp,
) -> Result<Option<Mandate>> {
    let active_mandate = mandate::find_by_voter(ctx.conn, &poll.row.id, number)?
        .map(|row| Mandate::read(ctx, poll, row))
        .transpose()?;
    match (active_mandate.as_ref().map(|mandate| &mandate.terms), envelope) {
        (None | Some(Terms::Help { .. }), EnvelopeVerdict::ByAgent) => {
            Err(Refusal::MandateMissing.into())
        }
        (Some(Terms::Proxy { until, .. }), EnvelopeVerdict::ByAgent) if received_at >= *until => {
            Err(Refusal::MandateMissing.into())
        }
        (Some(Terms::Proxy { .. } | Terms::Guardian { .. }), EnvelopeVerdict::Valid) => {
            Err(Refusal::SignerUnknown.into())
        }
        (_, EnvelopeVerdict::ByVoter) => Ok(None),
        _ if active_mandate.as_ref().is_some_and(|mandate| mandate.scans.is_empty()) => {
            Err(Refusal::MandateScanMissing.into())
        }
        _ => Ok(active_mandate),
    }
}

impl Mandate {
    /// Marks the mandate as used, and adds it to the envelope's note.
    pub(crate) fn apply_to_note(
        self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        note: &mut Note,
    ) -> Result<()> {
        let parse = |text: &str| text.parse::<Digest>().or_internal("invalid digest");
        let scans = self.scans.iter().map(|scan| parse(&scan.digest)).collect::<Result<_, _>>()?;
        let agent = || parse(self.row.agent.as_deref().unwrap_or_default());

        match self.terms {
            Terms::Proxy { items, .. } => {
                note.proxy = Some(Representation { agent: agent()?, items, scans });
            }
            Terms::Guardian { .. } => {
                let items = (0..poll.items.len()).collect();
                note.guardian = Some(Representation { agent: agent()?, items, scans });
            }
            Terms::Help { witnesses } => note.help = Some(Help { witnesses, scans }),
        }

        Ok(mandate::mark_used(ctx.conn, &self.row.id, ctx.now)?)
    }
}

/// Returns the credentials of assisted voters, each with the mandate's id and witnesses. As with
/// paper ballots, assistance counts only after the witnesses' signed statement is scanned, because
/// the public record will name the witnesses.
pub(crate) fn find_assisted_voters(
    ctx: &mut Context<'_>,
    poll: &PollId,
    credentials: &[String],
) -> Result<HashMap<String, (MandateId, Vec<String>)>> {
    let mut assisted = HashMap::new();
    for (credential, row) in mandate::list_help_mandates(ctx.conn, poll, credentials)? {
        if documents::has_files(ctx, poll, &folder_name(&row))? {
            let witnesses = Terms::open(ctx, &row)?.names().to_vec();
            assisted.insert(credential, (row.id, witnesses));
        }
    }
    Ok(assisted)
}

/// For each item, the total weight of voters whose proxy handed in a paper ballot but was not
/// authorised for that item.
pub(crate) fn unauthorised_weights(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Weight>> {
    let replacements = list_replacements(ctx, &poll.row.id)?;
    let mut sums = vec![Weight::ZERO; poll.items.len()];
    for row in mandate::list_by_kind(ctx.conn, &poll.row.id, MandateKind::Proxy)?
        .into_iter()
        .filter(|row| row.used_at.is_some())
        .filter(|row| replacements.iter().all(|replacement| replacement.voter != row.number))
    {
        let Mandate { terms: Terms::Proxy { items, .. }, area, .. } =
            Mandate::read(ctx, poll, row)?
        else {
            continue;
        };
        for (_, sum) in sums.iter_mut().enumerate().filter(|(item, _)| !items.contains(item)) {
            *sum = sum
                .plus(Weight { people: 1, area })
                .or_inconsistent(poll, "has more area than a roll can have")?;
        }
    }
    Ok(sums)
}
