//! Trustees (钥匙保管人): who holds the key, and the messages that their programs exchange to
//! generate it.
//!
//! The messages are the exact output of `yepiao trustee` and contain no secrets. Each is checked
//! before it is stored, so that a trustee sees a mistake immediately. The members' programs check
//! all of them again
//! ([`Custody::advance`](yepiao_election::participants::custody::Custody::advance)), so that
//! trustees need not trust this service. A stored message cannot be changed or replaced. To restart
//! the ceremony, the chair appoints the trustees again.

use yepiao_election::json;
use yepiao_election::participants::ceremony::{
    CeremonyFault, Certificates, MessageFault, Polynomials, Shape,
};
use yepiao_election::participants::custody::Step;
use yepiao_election::trustees::{Item, Trustees};
use yepiao_store::voting::trustee::{self, KeyCeremony, Message, TrusteeRow};
use yepiao_store::voting::{opening, poll, team};

use crate::base::token;
use crate::voting::convening::prelude::*;

/// Maximum number of trustees in a poll. If there were more, some would probably be absent on the
/// day of the count.
const MAX_TRUSTEES: usize = 32;
/// Maximum length of a trustee's name, in characters.
const MAX_NAME_LEN: usize = 40;

/// The trustees to appoint.
#[derive(Debug, Clone)]
pub struct TrusteeNames {
    /// Trustees with a key of their own. Each of them is needed for the count.
    pub single_key_holders: Vec<String>,
    /// The holders of the joint key.
    pub members: Vec<String>,
    /// How many of the joint key's holders are needed: more than half, but not all.
    pub threshold: u32,
    /// Whether to discard messages that were already submitted.
    pub restart: bool,
}

/// A trustee's new link. Its secret is not stored and cannot be shown again.
pub struct Link {
    pub seat: TrusteeRow,
    /// The secret part of the link.
    pub secret: Zeroizing<String>,
}

/// The public state of a poll's key ceremony.
#[derive(Debug)]
pub struct CeremonyState {
    /// The ceremony's row: who appointed the trustees, when they were appointed, and the threshold.
    pub ceremony: KeyCeremony,
    /// The trustees, ordered by number.
    pub seats: Vec<TrusteeRow>,
    /// Submitted messages, by step and trustee.
    pub messages: Vec<Message>,
}

impl CeremonyState {
    /// Loads the trustees and their messages.
    fn load(ctx: &mut Context<'_>, ceremony: KeyCeremony) -> Result<Self> {
        let seats = trustee::list(ctx.conn, &ceremony.poll_id)?;
        let messages = trustee::messages(ctx.conn, &ceremony.poll_id)?;
        Ok(Self { ceremony, seats, messages })
    }

    /// Size and threshold of the joint key; `None` if there is no joint key.
    pub fn shape(&self) -> Result<Option<Shape>> {
        let Some(threshold) = self.ceremony.threshold else { return Ok(None) };
        let members = self.joint_holder_count();
        let threshold = u32::try_from(threshold).unwrap_or(u32::MAX);
        Ok(Some(Shape::new(members, threshold).or_internal("a joint key without a shape")?))
    }

    /// How many trustees hold the joint key.
    pub(crate) fn joint_holder_count(&self) -> usize {
        self.seats.iter().filter(|seat| seat.member.is_some()).count()
    }

    fn message(&self, step: i64, position: i64) -> Option<&str> {
        let found = self.messages.iter().find(|row| (row.step, row.place) == (step, position));
        found.map(|row| row.message.as_str())
    }

    /// Returns the joint key holders' messages for a step, each with the holder's number.
    fn member_messages(&self, step: i64) -> Vec<(usize, &str)> {
        let members = self.seats.iter().filter_map(|seat| Some((seat.member?, seat.place)));
        let submitted = members.filter_map(|(member, position)| {
            Some((usize::try_from(member).ok()?, self.message(step, position)?))
        });
        submitted.collect()
    }

    /// All messages of a step, ordered by holder; `None` if one is missing.
    fn step_messages(&self, step: i64) -> Option<Vec<&str>> {
        let member_count = self.joint_holder_count();
        let submitted = self.member_messages(step);
        (submitted.len() == member_count)
            .then(|| submitted.into_iter().map(|(_, message)| message).collect())
    }
}

/// The state of a poll's key ceremony; `None` if no trustees are appointed.
pub fn load_ceremony_state(ctx: &mut Context<'_>, poll: &PollId) -> Result<Option<CeremonyState>> {
    let ceremony = trustee::find_ceremony(ctx.conn, poll)?;
    ceremony.map(|ceremony| CeremonyState::load(ctx, ceremony)).transpose()
}

/// Refuses once the opening is prepared: trustees and keys are then fixed.
pub(crate) fn check_trustees_editable(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    poll.check_phase(..Phase::Open)?;
    if opening::is_prepared(ctx.conn, &poll.row.id)? {
        Err(Refusal::OpeningPrepared.into())
    } else {
        Ok(())
    }
}

/// Dismisses the trustees. Unless `restart` is set, it refuses once any of them has made a key.
pub(crate) fn dismiss_all(ctx: &mut Context<'_>, poll: &Poll, restart: bool) -> Result<()> {
    check_trustees_editable(ctx, poll)?;

    // Submitting a message takes the same lock, so a concurrent message is counted here or checked
    // against the new trustees.
    let existing = trustee::lock(ctx.conn, &poll.row.id)?;
    if existing.is_some_and(|existing| existing.messages > 0) && !restart {
        return Err(Refusal::TrusteesBegan.into());
    }

    team::clear_trustees(ctx.conn, &poll.row.id)?;
    Ok(trustee::remove_all(ctx.conn, &poll.row.id)?)
}

/// Appoints the trustees and creates a link for each.
pub fn appoint(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    input: &TrusteeNames,
) -> Result<Vec<Link>> {
    dismiss_all(ctx, poll, input.restart)?;

    let id = poll.row.id.clone();
    let singles = validate_names("singles", &input.single_key_holders)?;
    let members = validate_names("members", &input.members)?;
    if singles.is_empty() && members.is_empty() {
        return Err(Refusal::Field { field: "singles", reason: FieldError::Empty }.into());
    }
    if singles.len().saturating_add(members.len()) > MAX_TRUSTEES {
        return Err(Refusal::Field { field: "members", reason: FieldError::Long }.into());
    }
    if singles.iter().any(|name| members.contains(name)) {
        return Err(Refusal::NameTwice.into());
    }
    if !members.is_empty() {
        Shape::new(members.len(), input.threshold).map_err(|_| Refusal::Threshold)?;
    }

    let ceremony = KeyCeremony {
        poll_id: id.clone(),
        threshold: (!members.is_empty()).then_some(i64::from(input.threshold)),
        messages: 0,
        named_by: access.caller().account.clone(),
        named_at: ctx.now,
        list: None,
    };

    let numbered_members = (1..).zip(members).map(|(number, name)| (name, Some(number)));
    let trustees = singles.into_iter().map(|name| (name, None)).chain(numbered_members);
    let mut links = Vec::new();
    for (position, (name, member)) in (1..).zip(trustees) {
        let secret = token::generate(ctx.rng);
        let link_digest = token::sha256_hex(&secret);
        let seat = TrusteeRow { poll_id: id.clone(), place: position, name, member, link_digest };
        links.push(Link { seat, secret });
    }

    let seats = links.iter().map(|link| link.seat.clone()).collect::<Vec<_>>();
    trustee::appoint(ctx.conn, &ceremony, &seats)?;
    let details = [("count", links.len().into()), ("threshold", ceremony.threshold.into())];
    audit::record_in_community(ctx, access, Action::TrusteesNamed, &id, &details)?;
    Ok(links)
}

/// Validates names and refuses duplicates.
fn validate_names(field: &'static str, input: &[String]) -> Result<Vec<String>> {
    let mut names: Vec<String> = Vec::with_capacity(input.len().min(MAX_TRUSTEES));
    for name in input.iter().take(MAX_TRUSTEES.saturating_add(1)) {
        let name = fields::line(field, name, MAX_NAME_LEN)?;
        if names.contains(&name) {
            return Err(Refusal::NameTwice.into());
        }
        names.push(name);
    }
    Ok(names)
}

/// Creates a new link for a trustee. The previous one stops working.
pub fn renew_link(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    position: i64,
) -> Result<Link> {
    let secret = token::generate(ctx.rng);
    if !trustee::replace_link(ctx.conn, &poll.row.id, position, &token::sha256_hex(&secret))? {
        return Err(Error::NotFound);
    }

    let seats = trustee::list(ctx.conn, &poll.row.id)?;
    let seat = seats.into_iter().find(|seat| seat.place == position).ok_or(Error::NotFound)?;
    let details = [("place", position.into())];
    audit::record_in_community(ctx, access, Action::TrusteeLinked, &poll.row.id, &details)?;
    Ok(Link { seat, secret })
}

/// A trustee with the state of the key ceremony.
#[derive(Debug)]
pub struct TrusteeCeremony {
    pub seat: TrusteeRow,
    pub title: String,
    pub state: CeremonyState,
}

pub fn find_by_link(ctx: &mut Context<'_>, secret: &str) -> Result<TrusteeCeremony> {
    let seat = trustee::by_link_digest(ctx.conn, &token::sha256_hex(secret))?
        .ok_or(Refusal::TrusteeLinkWorthless)?;
    let ceremony = trustee::find_ceremony(ctx.conn, &seat.poll_id)?
        .or_inconsistent(&seat.poll_id, "has a trustee but no key ceremony")?;
    let title = poll::get(ctx.conn, &seat.poll_id)?.title;
    Ok(TrusteeCeremony { seat, title, state: CeremonyState::load(ctx, ceremony)? })
}

/// Stores a message from a trustee's program if it is valid and is the next expected message. A
/// duplicate has no effect.
pub fn submit_message(
    ctx: &mut Context<'_>,
    secret: &str,
    step: i64,
    message: &str,
) -> Result<TrusteeCeremony> {
    let seat = trustee::by_link_digest(ctx.conn, &token::sha256_hex(secret))?
        .ok_or(Refusal::TrusteeLinkWorthless)?;

    // Only one trustee can hold the lock, so the last one to submit sees all messages and completes
    // the list. If the row no longer exists, new trustees were appointed while this request was
    // waiting.
    let ceremony = trustee::lock_and_increment(ctx.conn, &seat.poll_id)?
        .ok_or(Refusal::TrusteeLinkWorthless)?;
    let row = poll::get(ctx.conn, &seat.poll_id)?;
    let mut state = CeremonyState::load(ctx, ceremony)?;
    // Check the link again, because the chair may have appointed other trustees in the meantime.
    if !state.seats.iter().any(|current| current.link_digest == seat.link_digest) {
        return Err(Refusal::TrusteeLinkWorthless.into());
    }

    match state.message(step, seat.place) {
        Some(stored) if stored == message => {
            return Ok(TrusteeCeremony { seat, title: row.title, state });
        }
        Some(_) => return Err(Refusal::MessageGiven.into()),
        None => {}
    }

    let poll = polls::load_as_system(ctx, &seat.poll_id)?;
    check_trustees_editable(ctx, &poll)?;
    check(&state, &seat, step, message)?;

    let new_message = Message {
        poll_id: seat.poll_id.clone(),
        place: seat.place,
        step,
        message: message.to_owned(),
        at: ctx.now,
    };
    trustee::add(ctx.conn, &new_message)?;
    state.messages.push(new_message);
    let details = [("place", seat.place.into()), ("step", step.into())];
    let community = &row.community_id;
    audit::record(ctx, community, None, Action::TrusteeMessage, &seat.poll_id, &details)?;

    if let Some(list) = build_trustees_json(&state)? {
        trustee::complete_ceremony(ctx.conn, &seat.poll_id, &list)?;
        let digest = Digest::of(list.as_bytes()).to_string();
        state.ceremony.list = Some(list);
        let details = [("digest", digest.into())];
        audit::record(ctx, community, None, Action::TrusteesComplete, &seat.poll_id, &details)?;
    }

    Ok(TrusteeCeremony { seat, title: row.title, state })
}

fn check(state: &CeremonyState, seat: &TrusteeRow, step: i64, message: &str) -> Result<()> {
    let Some(member) = seat.member else {
        return if step == 1 {
            check_individual_key(state, seat, message)
        } else {
            Err(Refusal::StepTooEarly.into())
        };
    };

    let member = usize::try_from(member)?;
    let shape = state
        .shape()?
        .or_inconsistent(&seat.poll_id, "has a trustee who is not part of a joint key")?;
    let to_error = |fault| message_error(seat, fault);
    let bytes = message.as_bytes();
    if Step::ALL.iter().all(|valid_step| i64::try_from(valid_step.number()) != Ok(step)) {
        return Err(Refusal::StepTooEarly.into());
    }

    if step == 1 {
        let other_messages = state.member_messages(1);
        let other_messages =
            other_messages.into_iter().map(|(number, other)| (number, other.as_bytes()));
        return Certificates::admit(shape, member, bytes, other_messages).map_err(to_error);
    }

    let certificates =
        Certificates::read(shape, &state.step_messages(1).ok_or(Refusal::StepTooEarly)?)
            .map_err(internal_error)?;
    if step == 2 {
        return certificates.admit_polynomial(member, bytes).map_err(to_error);
    }

    let polynomials =
        Polynomials::read(&certificates, &state.step_messages(2).ok_or(Refusal::StepTooEarly)?)
            .map_err(internal_error)?;
    polynomials.admit_key(member, bytes).map_err(to_error)
}

/// Checks an individual trustee's public key. It must be valid, have a proof of possession, carry
/// the name that the chair entered, and not be used by another trustee.
fn check_individual_key(state: &CeremonyState, seat: &TrusteeRow, message: &str) -> Result<()> {
    let refuse = |code, messages: Text<&str>| Err(Error::field("/message", code, messages));
    let Ok(Item::Single(key)) = json::from_canonical::<Item>(message.as_bytes()) else {
        return refuse("form", ["不是一把公钥", "not a public key"]);
    };
    if key.name.as_ref().is_some_and(|name| *name != seat.name) {
        let messages = [
            "公钥上的姓名与负责人登记的不一样",
            "the name on the key differs from the one the chair entered",
        ];
        return refuse("name", messages);
    }
    if !Trustees::parse(format!("[{message}]").as_bytes()).1.is_empty() {
        return refuse("key", ["公钥或者它的证明不对", "the key or its proof is invalid"]);
    }

    let has_same_key = |other: &Message| {
        let other = json::from_canonical::<Item>(other.message.as_bytes());
        matches!(other, Ok(Item::Single(other)) if other.public_key == key.public_key)
    };
    if state.messages.iter().any(has_same_key) {
        return refuse("key_twice", ["这把公钥是另一位保管人的", "this is another trustee's key"]);
    }
    Ok(())
}

/// The error for a stored message that was valid when submitted but now fails validation.
fn internal_error(fault: CeremonyFault) -> Error {
    InternalError::Failed {
        context: "a trustee's message that was good when it was taken",
        cause: fault.into(),
    }
    .into()
}

/// Builds a field error that says which trustee's message is invalid and why.
fn message_error(seat: &TrusteeRow, fault: CeremonyFault) -> Error {
    let CeremonyFault::Member { fault, .. } = &fault else { return internal_error(fault) };
    let (code, [chinese, english]) = match fault {
        MessageFault::Json(_) => ("form", ["不是程序写出的原样", "it has been altered or damaged"]),
        MessageFault::Context => (
            "other_ceremony",
            ["是为另一次表决或另一位成员做的", "it was made for another poll or another member"],
        ),
        MessageFault::Key { .. } | MessageFault::KeyIdentity(_) | MessageFault::KeyTwice(_) => (
            "key",
            [
                "里面的公钥不能用，或者是别人的",
                "it contains a key that is invalid or belongs to another member",
            ],
        ),
        MessageFault::CertificateSignature
        | MessageFault::CoefficientsSignature
        | MessageFault::CertificatesSignature
        | MessageFault::ShareSignature => (
            "signature",
            [
                "签名不对，或者签的是另一批材料",
                "a signature is invalid or covers different messages",
            ],
        ),
        MessageFault::Degree { .. }
        | MessageFault::Coefficient { .. }
        | MessageFault::CoefficientIdentity(_) => {
            ("polynomial", ["公开的系数不对", "the public coefficients are invalid"])
        }
        MessageFault::SecretCount { .. }
        | MessageFault::OwnPolynomial(_)
        | MessageFault::OwnPolynomialDiffers
        | MessageFault::Secret { .. }
        | MessageFault::SecretDiffers { .. } => {
            ("secrets", ["密封的部分不对", "an encrypted share is invalid"])
        }
        MessageFault::Share(_) | MessageFault::ShareKey | MessageFault::ShareKnowledge => (
            "share",
            ["得出的钥匙与公开的系数不符", "the key does not match the public coefficients"],
        ),
    };

    let place = seat.place;
    let name = &seat.name;
    let messages = [
        format!("第 {place} 位保管人{name}的材料不对：{chinese}"),
        format!("the submission from trustee {place}, {name}, is invalid: {english}"),
    ];
    Error::field("/message", code, messages)
}

/// Builds `trustees.json` once all messages have arrived. It lists the individual keys first, then
/// the joint key.
fn build_trustees_json(state: &CeremonyState) -> Result<Option<String>> {
    let mut items: Vec<Item> = Vec::new();
    for seat in state.seats.iter().filter(|seat| seat.member.is_none()) {
        let Some(message) = state.message(1, seat.place) else { return Ok(None) };
        items
            .push(json::from_canonical(message.as_bytes()).or_corrupt("trustee_messages.message")?);
    }

    if let Some(shape) = state.shape()? {
        let [Some(certificates), Some(polynomials), Some(keys)] =
            [1, 2, 3].map(|step| state.step_messages(step))
        else {
            return Ok(None);
        };
        let certificates = Certificates::read(shape, &certificates).map_err(internal_error)?;
        let assembled_key = Polynomials::read(&certificates, &polynomials)
            .and_then(|polynomials| polynomials.assemble(&keys))
            .map_err(internal_error)?;
        items.push(Item::Pedersen(assembled_key.joint));
    }

    let bytes = json::to_canonical(&items).or_corrupt("trustee_boards.list")?;
    let (trustees, faults) = Trustees::parse(&bytes);
    if !faults.is_empty() || trustees.joint_key().is_none_or(|key| key.is_identity()) {
        return Err(inconsistent(
            &state.ceremony.poll_id,
            "has valid trustee messages but an invalid list of trustees",
        ));
    }
    Ok(Some(String::from_utf8(bytes).or_corrupt("trustee_boards.list")?))
}
