//! The public certificate, which has exact head counts and the verdict on area (protocol.md
//! Part I, 22).

mod claims;
mod content;
mod conversion;
mod ranges;
mod sentences;
mod standing;
#[cfg(test)]
mod tests;

pub use claims::AreaCheck;
pub use content::{
    HeadStanding, PublicApproval, PublicBallots, PublicCertificate, PublicChoice,
    PublicChoiceReading, PublicCommittee, PublicCommitteeReading, PublicDecision, PublicItem,
    PublicMatter, PublicMatterReading, PublicOption, PublicQuorum, PublicTurnoutByChannel,
    Supersession, TookPart, Votes,
};
pub use sentences::describe_ranking;

use yepiao_crypto::ed25519::VerifyingKey;

use super::compare::differences_by_field;

use super::{CertificateFault, Decision};
use crate::channels::public_turnout::PublicTurnout;
use crate::head_counts::InHeadCounts;
use crate::jcs::{from_jcs, to_jcs};
use crate::json::JsonFault;
use crate::jws::{self, Format, JwsFault};
use crate::package::Agenda;
use crate::rules::Rules;
use crate::strike::Strike;

impl PublicCertificate {
    pub(crate) const FORMAT: Format =
        Format { typ: "yepiao-certificate-v2+jws", max_bytes: 8 << 20 };

    /// Verifies a certificate's signature, and returns its payload.
    pub fn open(certificate: &[u8], key: &VerifyingKey) -> Result<Self, JwsFault> {
        jws::open(Self::FORMAT, key, certificate)
    }

    /// Reads a certificate from the service's own storage, without checking its signature.
    pub fn read(certificate: &str) -> Result<Self, JwsFault> {
        jws::read(certificate)
    }

    /// Returns the first difference from a `stated` certificate in each top-level field.
    pub(crate) fn find_differences(
        &self,
        stated: &Self,
    ) -> Result<Vec<CertificateFault>, JsonFault> {
        if self == stated {
            return Ok(Vec::new());
        }
        let to_value = |certificate| from_jcs(&to_jcs(certificate)?);
        let differences = differences_by_field(&to_value(self)?, &to_value(stated)?);
        Ok(differences.into_iter().map(Into::into).collect())
    }
}

impl PublicDecision {
    /// Takes only head counts and outcomes from `exact`. Every area comes from the roll or the
    /// `turnout`.
    pub fn of(
        exact: &Decision,
        turnout: &PublicTurnout,
        rules: &Rules,
        strikes: &[Strike],
    ) -> Result<Self, CertificateFault> {
        let mut decision = conversion::convert(exact, turnout).ok_or(CertificateFault::Turnout)?;
        sentences::write(&mut decision, rules, strikes);
        Ok(decision)
    }

    /// Replaces the outcomes with those that a certificate states, if they are possible.
    pub(crate) fn adopt_outcomes(
        &mut self,
        stated: &Self,
        agenda: &Agenda,
        rules: &Rules,
        strikes: &[Strike],
    ) -> Result<(), CertificateFault> {
        for (own, stated) in self.items.iter_mut().zip(&stated.items) {
            conversion::adopt_outcome(own, stated);
        }
        // This also bounds the stated numbers and lists, before they are put into words.
        self.area_checks(agenda, rules, strikes)?;
        sentences::write(self, rules, strikes);
        Ok(())
    }

    /// Returns the same outcomes with an area of 1 for each voter.
    pub(crate) fn with_unit_areas(&self) -> Result<Decision, JsonFault> {
        Ok(InHeadCounts::of(self)?.into_unit_areas())
    }
}
