//! Links an issue or an objection to the owner who raised it, so that they can read it again, add
//! to it and hear of its answer.
//!
//! The link is a keyed digest of the owner's key on the roll, if they were signed in. Otherwise it
//! is a digest of the entered name and mobile number, and matches anyone who later signs in with
//! both. This way, anonymous submissions never query the roll, and a flat's buyer cannot see the
//! seller's submissions.

use yepiao_assembly::message::set::Decision;
use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::phone_search::find_mobile;
use yepiao_store::accounts::community;
use yepiao_store::owners::raiser::{self, StatementKind};

use crate::accounts::prelude::*;
use crate::base::statement::{MAX_TEXT_LEN, Objector, SignIn, Statement};
use crate::owners::pass::{self, Owner};
use crate::owners::{messages, rolls};

/// Maximum number of statements listed per digest. Anyone can enter a name and a number, so those
/// statements are limited separately and cannot crowd out the signed-in ones.
const MAX_LISTED: i64 = 20;
/// Maximum length of a text with all its additions, in characters.
const MAX_TOTAL_LEN: usize = 8_000;

/// A follow-up from the person who raised an issue or objection.
pub struct Addition {
    /// The text to add. It may be empty for a withdrawal.
    pub text: Zeroizing<String>,
    pub withdraws: bool,
}

impl Addition {
    /// Authenticates the author. A withdrawal cannot be undone, so it requires a fresh pass.
    pub fn authenticate(
        &self,
        ctx: &mut Context<'_>,
        community: &CommunityId,
        pass: &str,
    ) -> Result<Owner> {
        if self.withdraws {
            pass::authenticate(ctx, community, pass)
        } else {
            pass::authenticate_remembered(ctx, community, pass)
        }
    }

    /// Appends the follow-up to the statement's text under today's date, so that the same
    /// visibility and erasure rules apply to it.
    pub(crate) fn append_to(
        &self,
        ctx: &mut Context<'_>,
        community: &CommunityId,
        owner: &Owner,
        statement: &mut Statement,
    ) -> Result<()> {
        if self.withdraws && !uses_same_phone(ctx, community, owner, &statement.person)? {
            return Err(Refusal::ObjectionStands.into());
        }
        if self.withdraws && fields::is_blank(&self.text) {
            return Ok(());
        }

        let text = Zeroizing::new(fields::text("text", &self.text, MAX_TEXT_LEN)?);
        let community_row = community::by_id(ctx.conn, community)?.ok_or(Error::NotFound)?;
        let today = communities::local_date(&community_row, ctx.now)?;
        let year = today.year();
        let month = today.month();
        let day = today.day();
        statement.text = Zeroizing::new(format!(
            "{}\n\n【{year}年{month}月{day}日补充】{}",
            *statement.text, *text
        ));

        if statement.text.chars().count() > MAX_TOTAL_LEN {
            Err(Refusal::StatementClosed.into())
        } else {
            Ok(())
        }
    }
}

/// Whether the owner uses the number or the checked browser that the statement came from. Staff
/// could otherwise withdraw it by changing the number, or by confirming a check on their own phone.
fn uses_same_phone(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
    sender: &Objector,
) -> Result<bool> {
    if owner.check.is_some() {
        let device = sender.sign_in.as_ref().and_then(|sign_in| sign_in.device.as_ref());
        return Ok(owner.may_undo(device));
    }

    let number = rolls::find_sms_number(ctx, community, owner.phone_holder())?;
    Ok(number == find_mobile(&sender.contact).map(Zeroizing::new))
}

/// Replaces the sender's details with those of the signed-in owner. Does nothing if `pass` is
/// empty.
pub fn sign_statement(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    pass: &str,
    statement: &mut Statement,
) -> Result<()> {
    if pass.is_empty() {
        return Ok(());
    }

    let owner = pass::authenticate_remembered(ctx, community, pass)?;
    pass::check_on_roll(ctx, community, &owner)?;
    let contact = match rolls::find_sms_number(ctx, community, owner.phone_holder())? {
        Some(number) => number.to_string(),
        None if owner.check.is_some() => "已当面核验，名册上没有手机号".to_owned(),
        None => return Err(Refusal::OwnerPassEnded.into()),
    };

    let person = &mut statement.person;
    // The roll allows longer names than the form does, such as company names.
    person.name = owner.name.chars().take(40).collect();
    person.room = owner.unit.to_string().chars().take(60).collect();
    person.contact = contact;
    person.sign_in = Some(SignIn {
        holder: owner.holder.clone(),
        phone_holder: owner.phone_holder().to_owned(),
        device: owner.checked_device().cloned(),
    });
    Ok(())
}

/// The digest includes the holder whose phone received the code, so that a co-owner's phone gives
/// no access to statements that the owner made with their own.
fn digest_holder(
    ctx: &Context<'_>,
    community: &CommunityId,
    holder: &OwnerId,
    phone_holder: &OwnerId,
) -> String {
    ctx.vault.keyed_digest("raiser", &[community, holder, phone_holder])
}

fn digest_name_and_number(
    ctx: &Context<'_>,
    community: &CommunityId,
    name: &str,
    number: &str,
) -> String {
    let name = Zeroizing::new(typed::name(&name.chars().take(40).collect::<String>()));
    ctx.vault.keyed_digest("typed_raiser", &[community, name.as_str(), number])
}

/// Links a new statement to its sender, unless they were not signed in and gave no mobile number.
pub(crate) fn link_statement(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    kind: StatementKind,
    id: &str,
    sender: &Objector,
) -> Result<()> {
    let digest = match (&sender.sign_in, find_mobile(&sender.contact).map(Zeroizing::new)) {
        (Some(sign_in), _) => digest_holder(ctx, community, &sign_in.holder, &sign_in.phone_holder),
        (None, Some(number)) => digest_name_and_number(ctx, community, &sender.name, &number),
        (None, None) => return Ok(()),
    };
    Ok(raiser::add(ctx.conn, community, kind, id, &digest)?)
}

fn list_digests(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<Vec<String>> {
    let typed = rolls::find_sms_number(ctx, community, owner.phone_holder())?
        .map(|number| digest_name_and_number(ctx, community, &owner.name, &number));
    let mut digests = Vec::from_iter(typed);
    digests.push(digest_holder(ctx, community, &owner.holder, owner.phone_holder()));

    // A check survives when an ID number is added to the roll, so its statements must too.
    let name_key = owner.derive_name_key(ctx, community);
    if owner.check.is_some() && name_key != owner.holder {
        digests.push(digest_holder(ctx, community, &name_key, &name_key));
    }
    Ok(digests)
}

/// The ids of the owner's newest statements of this kind.
pub(crate) fn list_own_ids(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
    kind: StatementKind,
) -> Result<Vec<String>> {
    let mut ids = Vec::new();
    for digest in list_digests(ctx, community, owner)? {
        ids.extend(raiser::list_ids(ctx.conn, community, kind, &digest, MAX_LISTED)?);
    }
    Ok(ids)
}

/// Fails with [`Error::NotFound`] unless the statement with this id is the owner's.
pub(crate) fn check_is_own(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
    id: &str,
) -> Result<()> {
    let digest = raiser::find_digest(ctx.conn, id)?.ok_or(Error::NotFound)?;
    if list_digests(ctx, community, owner)?.contains(&digest) {
        Ok(())
    } else {
        Err(Error::NotFound)
    }
}

/// Notifies the sender of an answer. If they were signed in, their current number on the roll is
/// used.
pub(crate) fn notify_sender(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    decision: Decision,
    sender: &Objector,
    values: &[(&'static str, &str)],
) -> Result<()> {
    let contact = match &sender.sign_in {
        Some(sign_in) => {
            rolls::find_sms_number(ctx, community, &sign_in.phone_holder)?.unwrap_or_default()
        }
        None => Zeroizing::new(sender.contact.clone()),
    };
    messages::notify_of_decision(ctx, community, decision, &contact, values)
}
