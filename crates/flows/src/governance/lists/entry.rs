//! Lets staff enter responses (lines) for owners: at the door, from paper, or from a proxy.
//! Canvassers are limited to their own buildings.
//!
//! Each flat has its own paper form, so that neighbours cannot see each other's answers.

use yepiao_assembly::list::table::label_unit;
use yepiao_assembly::list::{Purpose, Status, Way};
use yepiao_assembly::search::Search;
use yepiao_assembly::spelling::address;

use crate::governance::lists::lines::{self, Evidence, NewLine, RankedLine};
use crate::governance::lists::receipts::{self, IssuedReceipt};
use crate::governance::lists::voters::{Electorate, ListVoter};
use crate::governance::lists::{NamedList, scans, trace};
use crate::owners::rolls::lookup::VoterCriteria;
use crate::voting::balloting::doors::visits::check_signature;
use crate::voting::convening::prelude::*;

/// A voter as shown to canvassers. It says whether the voter has responded, but not the answers.
pub struct Household {
    pub key: String,
    /// The voter's units in the caller's buildings. There is at least one.
    pub units: Vec<UnitAddress>,
    pub masked_name: String,
    pub area: u64,
    pub has_phone: bool,
    /// How and when the voter's valid response was given, if there is one.
    pub answered: Option<(Way, Timestamp)>,
    /// How the withdrawal was submitted, if the voter's latest response is a withdrawal.
    pub withdrawn: Option<Way>,
}

/// The result of entering a response.
pub struct LineEntryOutcome {
    /// Whether the response counts. It does not if the owner signed another one later.
    pub counts: bool,
    /// Whether this call queued an SMS to the owner.
    pub is_owner_notified: bool,
    pub household: Household,
    pub receipt: Option<IssuedReceipt>,
}

/// The voters of a list in the caller's buildings.
pub fn list_households(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
) -> Result<Vec<Household>> {
    let electorate = Electorate::for_list(ctx, list)?;
    let ranked_lines = lines::load_ranked_responses(ctx, list, &electorate)?;
    let voters: Vec<_> = electorate
        .voters
        .iter()
        .enumerate()
        .filter(|(_, voter)| may_visit_voter(access, voter))
        .collect();
    build_households(ctx, access, &voters, &ranked_lines)
}

/// Like [`list_households`], but only for the flats that match `words`. A full address returns just
/// that household, without decrypting the whole roll.
pub fn search_households(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
    words: &str,
) -> Result<Vec<Household>> {
    let mut addresses = address::exact_addresses(&UnitAddress {
        building: String::new(),
        stair: String::new(),
        room: words.to_owned(),
    });
    addresses.retain(|unit| access.may_work_in(&unit.building));

    let electorate = Electorate::look_up(ctx, list, VoterCriteria::Units(&addresses))?;
    let find_voter = |unit: &UnitAddress| {
        electorate.voters.iter().enumerate().find(|(_, voter)| voter.units.contains(unit))
    };
    if let Some((position, voter)) = addresses.iter().find_map(find_voter) {
        let ranked_lines = lines::load_responses_by_voter(ctx, list, &electorate, position)?;
        return build_households(ctx, access, &[(position, voter)], &ranked_lines);
    }

    let search = Search::new(words);
    let matches_search = |unit: &UnitAddress| {
        search.is_unit(unit) || (search.is_for_name() && label_unit(unit).contains(words.trim()))
    };
    let mut households = list_households(ctx, access, list)?;
    households.retain(|household| household.units.iter().any(matches_search));
    Ok(households)
}

fn may_visit_voter(access: &CommunityAccess, voter: &ListVoter) -> bool {
    voter.units.iter().any(|unit| access.may_work_in(&unit.building))
}

fn build_households(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    voters: &[(usize, &ListVoter)],
    lines: &[RankedLine],
) -> Result<Vec<Household>> {
    let holders: Vec<OwnerId> =
        voters.iter().flat_map(|(_, voter)| voter.holders.iter().cloned()).collect();
    let phones = rolls::load_sms_numbers(ctx, access.community(), &holders)?;

    let last_lines: HashMap<Option<usize>, &RankedLine> =
        lines.iter().filter(|line| line.is_latest()).map(|line| (line.voter, line)).collect();
    let find_line = |position: usize, status: Status| {
        last_lines.get(&Some(position)).filter(|line| line.status == status)
    };

    let to_household = |&(position, voter): &(usize, &ListVoter)| Household {
        key: voter.key.clone(),
        units: voter
            .units
            .iter()
            .filter(|unit| access.may_work_in(&unit.building))
            .cloned()
            .collect(),
        masked_name: if voter.is_owner_unknown {
            rolls::unknown::LABEL.to_owned()
        } else {
            voter.masked_name.clone()
        },
        area: voter.area,
        has_phone: voter
            .holders
            .iter()
            .any(|holder| matches!(phones.get(holder), Some(Ok(Some(_))))),
        answered: find_line(position, Status::Counts)
            .map(|line| (line.content.way, line.row.signed_at)),
        withdrawn: find_line(position, Status::Withdrawal).map(|line| line.content.way),
    };

    Ok(voters.iter().map(to_household).collect())
}

/// Enters a response for the voter with this key, and notifies the owner by SMS. The consultation
/// must be locked. A correction overrides the voter's latest response only if staff copied that
/// response from paper; a choice that the owner made on a screen cannot be a typing error.
pub fn enter_line(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
    key: &str,
    mut new_line: NewLine,
    is_correction: bool,
) -> Result<LineEntryOutcome> {
    let (electorate, position) = find_voter(ctx, list, key)?.ok_or(Refusal::VoterGone)?;
    let voter = electorate.voters.get(position).ok_or(Refusal::VoterGone)?;
    if !may_visit_voter(access, voter) {
        return Err(Refusal::Forbidden.into());
    }
    if voter.is_owner_unknown && list.row.purpose == Purpose::SignedVote {
        return Err(Refusal::OwnerUnknown.into());
    }

    new_line.evidence = validate_evidence(ctx, list, new_line.way, new_line.evidence)?;
    let is_early =
        list.row.opens_at.is_some_and(|opens_at| new_line.at < opens_at && opens_at <= ctx.now);
    // Accept doorstep responses anyway. The phone had already loaded the open list, so an early
    // timestamp means that its clock is wrong.
    if is_early && list.row.purpose == Purpose::SignedVote && new_line.way != Way::Door {
        let messages = [
            "表决开始以前签的不能算，请业主重新签一份",
            "This was signed before the vote began and cannot count. Ask the owner to sign again",
        ];
        return Err(fields::invalid_field("at", "too_early", messages));
    }

    new_line.entered_by = Some(access.caller().account.clone());
    if is_correction {
        let last_line = lines::load_responses_by_voter(ctx, list, &electorate, position)?
            .into_iter()
            .find(RankedLine::is_latest);
        new_line.corrects = last_line
            .filter(|line| matches!(line.content.way, Way::Paper | Way::Mandate))
            .map(|line| line.row.number);
    }

    let append_outcome = lines::append_response(ctx, list, voter, new_line)?;
    let mut is_owner_notified = false;
    if append_outcome.is_new {
        let details = [("line", append_outcome.id.as_str().into())];
        trace::log_action(ctx, access, list, Action::LineEntered, &details)?;
        is_owner_notified = trace::notify_holders(ctx, list, &voter.holders, trace::LINE_ENTERED)?;
    }

    let ranked_lines = lines::load_responses_by_voter(ctx, list, &electorate, position)?;
    let counts = list.row.purpose == Purpose::Comments
        || ranked_lines.iter().any(|line| line.row.id == append_outcome.id && line.is_latest());
    let household = build_households(ctx, access, &[(position, voter)], &ranked_lines)?
        .pop()
        .ok_or(Refusal::VoterGone)?;

    let entered: Vec<RankedLine> =
        ranked_lines.into_iter().filter(|line| line.row.id == append_outcome.id).collect();
    let receipt = receipts::issue_receipts(ctx, list, &entered, &|_| false)?.pop();
    Ok(LineEntryOutcome { counts, is_owner_notified, household, receipt })
}

/// Looks up the voter with this key, and returns their position. The key may be outdated if a
/// co-owner was added while the response was queued on a canvasser's phone.
fn find_voter(
    ctx: &mut Context<'_>,
    list: &NamedList,
    key: &str,
) -> Result<Option<(Electorate, usize)>> {
    let electorate = Electorate::look_up(ctx, list, VoterCriteria::Voter(key))?;
    if let Some((position, _)) = electorate.find_by_key(key) {
        return Ok(Some((electorate, position)));
    }

    let published = electorate.look_up_published(ctx, list, VoterCriteria::Voter(key))?;
    let Some((_, voter)) = published.as_ref().and_then(|published| published.find_by_key(key))
    else {
        return Ok(None);
    };

    let successors = Electorate::look_up(ctx, list, VoterCriteria::Units(&voter.units))?;
    let position =
        successors.find_signers(key, &voter.units, &voter.holders, &voter.names).pop_first();
    Ok(position.map(|position| (successors, position)))
}

fn validate_evidence(
    ctx: &mut Context<'_>,
    list: &NamedList,
    way: Way,
    evidence: Evidence,
) -> Result<Evidence> {
    let Evidence { signature, scan, agent } = evidence;
    match way {
        Way::Phone => {
            let messages = ["用手机答复只能业主自己操作", "Only the owner can answer by phone"];
            Err(fields::invalid_field("way", "unknown", messages))
        }
        Way::Door => {
            let messages = ["请业主在屏幕上签名", "Ask the owner to sign on the screen"];
            let path =
                signature.ok_or_else(|| fields::invalid_field("signature", "empty", messages))?;
            check_signature("signature", &path)?;
            Ok(Evidence { signature: Some(path), scan: None, agent: None })
        }
        Way::Paper | Way::Mandate => {
            let stored_scans = scans::list_scans(ctx, list)?;
            if !stored_scans.iter().any(|file| Some(&file.id) == scan.as_ref()) {
                let messages = [
                    "请先上传有签名的那张纸的照片或扫描件",
                    "Upload a photo or a scan of the signed paper first",
                ];
                return Err(fields::invalid_field("scan", "empty", messages));
            }

            let agent = (way == Way::Mandate)
                .then(|| fields::line("agent", &agent.unwrap_or_default(), fields::MAX_NAME_LEN));
            Ok(Evidence { signature: None, scan, agent: agent.transpose()? })
        }
    }
}
