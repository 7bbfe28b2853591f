//! Writes the files that a record gains at the count: the trustees' proofs, the certificate, and
//! whatever has corrected or supplemented it since.

use std::io::{Seek, Write};

use yepiao_election::certificate::{Decision, Sources};
use yepiao_election::channels::turnout::Participation;
use yepiao_election::disclosure::Disclosure;
use yepiao_election::json::to_canonical;
use yepiao_election::package::Agenda;
use yepiao_election::paper::Sheet;
use yepiao_election::record::{Publisher, RecordWriter, Supplement, files};
use yepiao_election::roll;
use yepiao_election::ruling::{self, Ruling};

use crate::voting::convening::log;
use crate::voting::results::counting::bundle::{Decryption, RecordInputs};
use crate::{Context, OptionExt, Result, ResultExt as _, write_error};

const SHARE_COLUMN: &str = "trustee_shares.share";
const CERTIFICATE_COLUMN: &str = "results.certificate";

/// The certificates that were signed while a record was written.
#[derive(PartialEq, Eq)]
pub(super) struct Certificates {
    /// The exact certificate from before any ruling.
    pub(super) original: String,
    /// The record's `certificate.jws`, if it has editions.
    pub(super) public: Option<String>,
}

pub(super) struct ResultSource<'a> {
    pub(super) inputs: &'a RecordInputs,
    pub(super) decryption: &'a Decryption,
    pub(super) package: &'a str,
    pub(super) roll: roll::Totals,
    pub(super) participation: Participation,
}

impl ResultSource<'_> {
    pub(super) fn write_editions<W: Write + Seek>(
        &self,
        ctx: &mut Context<'_>,
        writer: &mut RecordWriter<W>,
        publisher: &mut Publisher<'_>,
    ) -> Result<Certificates> {
        let source = &self.inputs.source;
        for share in &self.decryption.shares {
            let people = share.strong_people.as_ref();
            let people = people.or_inconsistent(source.id(), "has a share without both proofs")?;
            let people = to_canonical(people).or_corrupt(SHARE_COLUMN)?;
            writer.file(&files::strong(share.owner), &people)?;

            let both = to_canonical(&share.strong).or_corrupt(SHARE_COLUMN)?;
            writer.file(&files::exact_strong(share.owner), &both)?;
        }

        let original = self.sign_original(ctx, writer)?;
        let (current, rulings) = self.find_current(&original);
        let rules = source.poll.rules.rules();
        let strikes = source.strikes();
        let turnout = source.public_turnout(self.participation);

        let public = publisher.result(current, rulings, &turnout, rules, &strikes)?;
        if !rulings.is_empty() {
            writer.file(files::RULINGS, &public.rulings)?;
        }
        writer.file(files::CERTIFICATE, public.certificate.as_bytes())?;

        let supplement = self.decryption.supplement.clone();
        let Supplement { facts, size } =
            supplement.or_inconsistent(source.id(), "has logged no facts")?;
        let decision = Decision::read(current).or_corrupt(CERTIFICATE_COLUMN)?;
        let disclosure = Disclosure::of(&decision, rules, &strikes, facts, rulings);
        let supplement = publisher.supplement(&public.certificate, size, &disclosure)?;
        writer.file(files::SUPPLEMENT, supplement.as_bytes())?;

        Ok(Certificates { original, public: Some(public.certificate) })
    }

    /// Writes the result of a record without editions.
    pub(super) fn write_older<W: Write + Seek>(
        &self,
        ctx: &mut Context<'_>,
        writer: &mut RecordWriter<W>,
    ) -> Result<Certificates> {
        for share in &self.decryption.shares {
            let proof = to_canonical(&share.strong).or_corrupt(SHARE_COLUMN)?;
            writer.file(&files::strong(share.owner), &proof)?;
        }

        let original = self.sign_original(ctx, writer)?;
        let (current, rulings) = self.find_current(&original);
        if !rulings.is_empty() {
            let lines = ruling::to_bytes(rulings).or_corrupt("results.corrections")?;
            writer.file(files::RULINGS, &lines)?;
        }
        writer.file(files::CERTIFICATE, current.as_bytes())?;

        Ok(Certificates { original, public: None })
    }

    /// Returns the exact certificate that is in force in this record, and the rulings behind it.
    fn find_current<'c>(&'c self, original: &'c str) -> (&'c str, &'c [Ruling]) {
        match &self.decryption.corrected {
            Some(corrected) => (&corrected.certificate, &corrected.rulings),
            None => (original, &[]),
        }
    }

    /// Signs the exact certificate for the files that have been written.
    fn sign_original<W: Write + Seek>(
        &self,
        ctx: &mut Context<'_>,
        writer: &RecordWriter<W>,
    ) -> Result<String> {
        let source = &self.inputs.source;
        let opened = &source.parsed_opening;
        let [people, area] = &self.decryption.results;
        let sheet = self.inputs.sheet.as_deref().unwrap_or_default().as_bytes();

        let sources = Sources {
            opening: &opened.opening,
            election: &opened.election,
            rules: &source.poll.rules,
            roll: self.roll,
            participation: self.participation,
            people,
            area,
            paper: &Sheet::open(sheet, &opened.opening.keys.paper).or_corrupt("counts.sheet")?,
            history: &source.history,
            files: writer.certified(),
        };
        let package =
            Agenda::parse(self.package.as_bytes()).or_corrupt("announced_packages.package")?;
        let decision = Decision::of(sources, &package, &source.strikes()).map_err(write_error)?;

        let key = log::signing_key(ctx, source.id(), log::Purpose::Certificate)?;
        let bytes = decision.sign(&key).or_corrupt(CERTIFICATE_COLUMN)?;
        Ok(String::from_utf8(bytes).or_corrupt(CERTIFICATE_COLUMN)?)
    }
}
