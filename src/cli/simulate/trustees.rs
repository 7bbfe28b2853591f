//! Generates the simulated trustees' keys: either individual keys, or a threshold key from the real
//! ceremony.

use yepiao_crypto::group::{Encoding, Point, Scalar};
use yepiao_election::participants::ceremony::{
    Certificates, Member, MemberSeed, Polynomials, Shape, SingleKey,
};
use yepiao_election::trustees::{Item, Trustees};
use zeroize::Zeroizing;

use super::Plan;
use super::error::SimulationError;
use super::source::Source;

/// The trustees' public keys, and the secret keys needed to decrypt.
pub(super) struct TrusteeKeys {
    /// The list of trustees.
    pub(super) items: Vec<Item>,
    /// The numbers and secret keys of a quorum of trustees.
    pub(super) quorum: Vec<(u32, Zeroizing<Scalar>)>,
}

pub(super) fn make(plan: &Plan, source: &Source) -> Result<TrusteeKeys, SimulationError> {
    if let Some(list) = &plan.trustee_list {
        return Ok(TrusteeKeys { items: list.clone(), quorum: Vec::new() });
    }
    if plan.threshold == plan.trustees {
        Ok(generate_individual_keys(plan, source))
    } else {
        generate_joint_key(plan, source)
    }
}

fn generate_individual_keys(plan: &Plan, source: &Source) -> TrusteeKeys {
    let keys: Vec<SingleKey> =
        (0..plan.trustees).map(|i| SingleKey::random(&mut source.of("trustee", i))).collect();
    let items = (0..)
        .zip(&keys)
        .map(|(i, key)| Item::Single(key.public(&mut source.of("knowledge", i))))
        .collect();
    TrusteeKeys { items, quorum: (1..).zip(keys.iter().map(|key| key.secret().clone())).collect() }
}

/// Runs the key ceremony for all members.
fn generate_joint_key(plan: &Plan, source: &Source) -> Result<TrusteeKeys, SimulationError> {
    let size = usize::try_from(plan.trustees).unwrap_or(usize::MAX);
    let shape = Shape::new(size, plan.threshold)?;
    let members: Vec<Member> = (0..plan.trustees)
        .map(|i| Member::new(&MemberSeed::random(&mut source.of("trustee", i))))
        .collect();
    let numbered = || (1_usize..).zip((0_u32..).zip(&members));

    let certificates = numbered()
        .map(|(index, (i, member))| member.certify(shape, index, &mut source.of("certificate", i)));
    let certificates = Certificates::read(shape, &certificates.collect::<Result<Vec<_>, _>>()?)?;

    let deal = |(i, member): (u32, &Member)| {
        certificates.participant(member)?.deal(&mut source.of("polynomial", i))
    };
    let polynomials = (0..).zip(&members).map(deal).collect::<Result<Vec<_>, _>>()?;
    let dealt = Polynomials::read(&certificates, &polynomials)?;

    let finish = |(index, (i, member)): (usize, (u32, &Member))| {
        let message = dealt.for_member(index)?;
        certificates
            .participant(member)?
            .receive(message.as_bytes(), &mut source.of("share key", i))
    };
    let assembled = dealt.assemble(&numbered().map(finish).collect::<Result<Vec<_>, _>>()?)?;

    let quorum_size = usize::try_from(plan.threshold).unwrap_or(usize::MAX);
    let needed = members.iter().zip(&assembled.shares).take(quorum_size);
    let open = |(number, (member, share)): (u32, (&Member, &String))| {
        let opened =
            member.open(share.as_bytes(), &assembled.joint).map_err(SimulationError::own)?;
        Ok((number, opened.secret))
    };
    let quorum = (1..).zip(needed).map(open).collect::<Result<Vec<_>, SimulationError>>()?;
    Ok(TrusteeKeys { items: vec![Item::Pedersen(assembled.joint)], quorum })
}

/// Computes the election's public key.
pub(super) fn joint_key(trustees: &[u8]) -> Result<Encoding, SimulationError> {
    let (trustees, faults) = Trustees::parse(trustees);
    match faults.first() {
        Some(fault) => Err(SimulationError::own(fault)),
        None => trustees
            .joint_key()
            .as_ref()
            .map(Point::encode)
            .ok_or_else(|| SimulationError::own("no joint key")),
    }
}
