//! The key ceremony: n members make a joint key. Any `threshold` of them can decrypt, fewer learn
//! nothing (Pedersen, EUROCRYPT 1991).
//!
//! Each step has its own file. Every message is one line of JSON in exactly the format of
//! belenios-tool 3.1 and later, so each member can use either program:
//!
//! 1. [`Member::certify`]: each member publishes a certificate with two keys, for signing and for
//!    receiving.
//! 2. [`Certificates::read`]: everybody checks all certificates. [`Certificates::participant`]
//!    finds the member's own one.
//! 3. [`Participant::deal`]: each member draws a polynomial `f_i`, publishes `A_ik = a_ik·G` and
//!    sends `f_i(j)` to each member j.
//! 4. [`Polynomials::read`]: the administrator, who collects the polynomials, checks them and sorts
//!    the secrets by recipient.
//! 5. [`Participant::receive`]: each member checks all messages and adds up the secret share
//!    `S_j = Σ_i f_i(j)`.
//! 6. [`Polynomials::assemble`]: the administrator checks the members' keys `S_j·G`; the joint key
//!    is `Σ_i A_i0·G`.
//!
//! Later [`Member::open`] opens the share (the `.dkey` file) for decrypting. A Single key needs no
//! ceremony: [`SingleKey`].
//!
//! The only state between steps is the seed and the published messages, so a trustee can write down
//! 22 characters and close the page. The types enforce the order of the steps. For example,
//! [`Participant::deal`] can only be reached through validated [`Certificates`].
//!
//! The administrator is the server, so members repeat its checks and add their own. belenios-tool
//! leaves the signatures over the certificates to the final audit. Here, a member computes its
//! share only after all other members have signed the same certificates, which stops a server from
//! running two ceremonies under one name. A fault names the sender of the invalid message, although
//! someone else may have altered it in transit.
//!
//! The threshold must exceed n/2 ([`Shape`]), so that two different closing statements would
//! require a member to sign both.
//!
//! Randomness is drawn in this order, 64 bytes for each scalar, big-endian, mod q, so that
//! `tests/vectors/ceremony-v1.json` can fix it. A sealed message draws w (its signature), k (the
//! point K = k·G), r (alpha = r·G).
//! Step 1: w. Step 3: `a_0 … a_t`; the sealed polynomial; the sealed secrets for members 1 to n; w
//! of the coefficients; w of the certificates. Step 5: the sealed share; w of the proof of knowing
//! it; w of its key.

mod envelope;
mod fault;
mod member;
mod open_share;
mod single_key;
mod step1_certify;
mod step2_check_certificates;
mod step3_deal;
mod step4_sort;
mod step5_receive;
mod step6_assemble;

pub use envelope::EnvelopeFault;
pub use fault::{CeremonyFault, MessageFault};
pub use member::{Member, MemberSeed, NotASeed};
pub use open_share::{OpenFault, Share};
use rand_core::CryptoRng;
pub use single_key::{NotASingleKey, SingleKey};
pub use step2_check_certificates::{Certificates, Participant};
pub use step4_sort::Polynomials;
pub use step6_assemble::AssembledKey;
use yepiao_crypto::group::Scalar;
use zeroize::Zeroizing;

pub use crate::shape::{Shape, ShapeFault};

/// Generates a random scalar that is zeroed when dropped.
fn fresh<R: CryptoRng + ?Sized>(rng: &mut R) -> Zeroizing<Scalar> {
    Zeroizing::new(Scalar::random(rng))
}
