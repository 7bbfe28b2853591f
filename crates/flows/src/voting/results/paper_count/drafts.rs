//! What the service knows about each teller's count while it is in progress.
//!
//! A ballot's area can identify its voter, so the ballots that a teller types never leave the
//! browser. The browser stores them under a key that the service gives only to that teller. This
//! lets the work survive a sign-out without exposing it to a colleague on the same computer.
//!
//! The exception is a count that was read aloud. Once the typist has submitted her totals as such,
//! whoever may confirm them gets her key, to check the stored ballots against the bundles' covers.

use rand_core::Rng as _;
use yepiao_store::voting::memo::{self, MemoKind};
use yepiao_store::voting::paper::{self, CountMethod};

use crate::accounts::two_people::Person;
use crate::voting::convening::memos::{self, Memo, MemoContent};
use crate::voting::convening::prelude::*;
use crate::voting::results::paper_count::count::find_method;
use crate::voting::results::paper_count::counters::Counters;
use crate::voting::results::paper_count::recount;
use crate::voting::results::rulings;

/// Maximum length of a console's address, in characters.
const MAX_ADDRESS_LEN: usize = 300;

#[derive(Serialize, Deserialize)]
struct StoredDraft {
    account: AccountId,
    key: Zeroizing<String>,
    /// `None` until the teller chooses a method or starts to type.
    #[serde(default = "assume_independent")]
    method: Option<CountMethod>,
    #[serde(default)]
    address: Option<String>,
}

/// Releases up to 0.6.0 stored no method, and a count that began then must go on as it began.
#[expect(clippy::unnecessary_wraps, reason = "serde needs the field's type")]
const fn assume_independent() -> Option<CountMethod> {
    Some(CountMethod::Independent)
}

impl MemoContent for StoredDraft {
    const KIND: MemoKind = MemoKind::DraftKey;
    const ACTION: Action = Action::PaperCountBegun;
}

/// What a teller's browser needs to start or continue her count.
pub struct Draft {
    /// 256 bits in hexadecimal.
    pub key: Zeroizing<String>,
    pub method: CountMethod,
    /// The address of the console at which she has typed ballots. Browsers keep separate storage
    /// for each address.
    pub address: Option<String>,
    pub typist: Option<Typist>,
}

/// A colleague who is typing ballots that are read aloud, or has submitted their totals.
pub struct Typist {
    pub name: String,
    pub address: Option<String>,
    /// Her key, once she has submitted.
    pub key: Option<Zeroizing<String>>,
}

/// Returns the caller's draft, and creates its key on first use.
pub fn open(ctx: &mut Context<'_>, access: &CommunityAccess, poll: &LockedPoll) -> Result<Draft> {
    let counters = check_may_type(ctx, access, poll)?;
    let account = &access.caller().account;
    let (own, colleagues) = load(ctx, account, poll)?;
    let own = if let Some(memo) = own {
        memo.content
    } else {
        let created = create(ctx, account);
        memos::add(ctx, access, poll, &created)?;
        created
    };

    let round = paper::find_count(ctx.conn, &poll.row.id)?.map_or(1, |count| count.round);
    let submitted = find_method(&paper::tallies(ctx.conn, &poll.row.id, round)?);
    let chosen =
        own.method.or_else(|| colleagues.iter().rev().find_map(|memo| memo.content.method));
    let method = match submitted.or(chosen) {
        Some(method) => method,
        None if rulings::is_recount_running(ctx, poll)? => CountMethod::Independent,
        None => CountMethod::ReadAloud,
    };

    let first = counters.as_ref().and_then(Counters::find_first);
    let typist = match (submitted, first) {
        (None, _) => find_working_typist(colleagues),
        (Some(CountMethod::ReadAloud), Some(first)) if first.account() != account => {
            Some(share_draft(ctx, access, poll, first, colleagues)?)
        }
        (Some(_), _) => None,
    };
    Ok(Draft { key: own.key, method, address: own.address, typist })
}

/// Records the caller's method and, once she has typed a ballot, where it is stored. An omitted
/// address keeps its value.
pub fn describe(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    method: CountMethod,
    address: Option<&str>,
) -> Result<()> {
    check_may_type(ctx, access, poll)?;
    let address = address.map(|text| fields::line("address", text, MAX_ADDRESS_LEN)).transpose()?;

    let account = &access.caller().account;
    let mut draft = match load(ctx, account, poll)? {
        (Some(own), _) => {
            memo::remove(ctx.conn, &own.id)?;
            own.content
        }
        (None, _) => create(ctx, account),
    };
    draft.method = Some(method);
    draft.address = address.or(draft.address);
    memos::add(ctx, access, poll, &draft)
}

/// Lists the addresses at which browsers hold the ballots of any unfinished count.
pub fn list_addresses(ctx: &mut Context<'_>) -> Result<Vec<String>> {
    let polls = memo::list_poll_ids(ctx.conn, StoredDraft::KIND)?;
    let drafts = memos::read_for_polls::<StoredDraft>(ctx, &polls.iter().collect::<Vec<_>>())?;

    Ok(drafts.into_iter().filter_map(|(_, _, draft)| draft.address).collect())
}

/// Deletes a poll's keys, which makes the drafts in every browser unreadable.
pub(crate) fn delete_keys(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    memos::remove_all::<StoredDraft>(ctx, poll)
}

/// Once a colleague has submitted totals, this admits only people who can count together with her.
fn check_may_type(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Option<Counters>> {
    let counter = recount::check_counter(ctx, access, poll)?;
    if paper::find_count(ctx.conn, &poll.row.id)?.is_some_and(|count| count.sheet.is_some()) {
        return Err(Refusal::PapersCounted.into());
    }

    let counters = Counters::find(ctx, poll)?;
    if let Some(counters) = &counters {
        counters.check(counter.account())?;
    }
    Ok(counters)
}

type DraftMemo = Memo<StoredDraft>;

/// Returns the account's own draft, and those of its colleagues in the order of their last change.
fn load(
    ctx: &mut Context<'_>,
    account: &AccountId,
    poll: &Poll,
) -> Result<(Option<DraftMemo>, Vec<DraftMemo>)> {
    let stored = memos::list::<StoredDraft>(ctx, poll)?;
    let (mut own, colleagues): (Vec<_>, Vec<_>) =
        stored.into_iter().partition(|memo| memo.content.account == *account);
    Ok((own.pop(), colleagues))
}

fn create(ctx: &mut Context<'_>, account: &AccountId) -> StoredDraft {
    let mut bytes = Zeroizing::new([0_u8; 32]);
    ctx.rng.fill_bytes(bytes.as_mut_slice());

    let key = Zeroizing::new(hex::encode(bytes.as_slice()));
    StoredDraft { account: account.clone(), key, method: None, address: None }
}

fn find_working_typist(colleagues: Vec<DraftMemo>) -> Option<Typist> {
    let Memo { author, content, .. } = colleagues.into_iter().rfind(|memo| {
        memo.content.method == Some(CountMethod::ReadAloud) && memo.content.address.is_some()
    })?;
    Some(Typist { name: author, address: content.address, key: None })
}

fn share_draft(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    typist: &Person,
    colleagues: Vec<DraftMemo>,
) -> Result<Typist> {
    let name = typist.name().to_owned();
    let Some(Memo { content, .. }) =
        colleagues.into_iter().find(|memo| memo.content.account == *typist.account())
    else {
        return Ok(Typist { name, address: None, key: None });
    };

    let details = [("typist", typist.account().as_str().into())];
    audit::record_in_community(ctx, access, Action::LookedAtPaperDraft, &poll.row.id, &details)?;
    Ok(Typist { name, address: content.address, key: Some(content.key) })
}
