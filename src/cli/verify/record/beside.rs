//! Checks timestamps and proofs of participation. They are separate files, so issuing them does not
//! change the record.

use serde_json::{Value, json};
use yepiao_election::audit::Status;
use yepiao_election::extract::{Extract, ExtractError};
use yepiao_election::log::note::Note;
use yepiao_election::record::AuditedRecord;
use yepiao_election::record::files::{CERTIFICATE, OPENING, RULINGS};
use yepiao_election::stamp::{MAX_STAMP_BYTES, Stamp, StampError};

use super::kept::Agreement;
use super::{Given, note};
use crate::cli::prelude::*;
use crate::cli::verify::human::TEXT;
use crate::cli::verify::input::{Input, InputError};
use crate::cli::verify::sheet::{Finding, format_time};

/// The timestamp and proof files, before verification.
pub(super) struct SidecarFiles<'p> {
    stamps: Vec<(&'p Path, Vec<u8>)>,
    extracts: Vec<Note>,
}

/// The verification result for each file.
pub(super) struct SidecarResults {
    stamps: Vec<Result<CheckedStamp, StampError>>,
    extracts: Vec<Result<Extract, ExtractError>>,
    /// The worst outcome among these files.
    pub(super) agreement: Agreement,
}

struct CheckedStamp {
    stamp: Stamp,
    /// The file in the record that the timestamp covers.
    subject: &'static str,
    command: String,
}

impl<'p> SidecarFiles<'p> {
    pub(super) fn read(given: &Given<'p>) -> Result<Self, InputError<'p>> {
        let mut stamps = Vec::new();
        for &path in &given.stamps {
            let bytes = Input::open(path).and_then(|input| input.beginning(MAX_STAMP_BYTES));
            stamps.push((path, bytes.map_err(|obstacle| (path, obstacle))?));
        }
        Ok(Self {
            stamps,
            extracts: given.extracts.iter().copied().map(note).collect::<Result<_, _>>()?,
        })
    }

    pub(super) fn check(&self, record: &AuditedRecord) -> SidecarResults {
        let report = &record.report;
        // What was issued for an earlier certificate stays genuine after a ruling.
        let superseded: Vec<Digest> = record
            .rulings_as_written
            .iter()
            .map(|ruling| Digest::of(ruling.superseded.as_bytes()))
            .collect();

        let check_stamp = |(path, reply): &(&Path, Vec<u8>)| -> Result<CheckedStamp, StampError> {
            let stamp = Stamp::parse(reply)?;
            let subject = [OPENING, CERTIFICATE]
                .into_iter()
                .find(|name| report.digests.get(*name) == Some(&stamp.digest))
                .or_else(|| superseded.contains(&stamp.digest).then_some(RULINGS));
            let command = stamp.openssl_command(&path.to_string_lossy());
            Ok(CheckedStamp { stamp, subject: subject.ok_or(StampError::OtherDigest)?, command })
        };

        let check_extract = |note: &Note| match &report.opening {
            _ if !Extract::is_claimed_by(note) => Err(ExtractError::Form),
            Some(opening) => {
                let open = |certificate: Option<&Digest>| {
                    Extract::open(note, opening, certificate.copied())
                };
                let earlier = superseded.iter().find_map(|digest| open(Some(digest)).ok());
                earlier.map_or_else(|| open(report.digests.get(CERTIFICATE)), Ok)
            }
            None => Err(ExtractError::OtherPoll),
        };

        let stamps: Vec<_> = self.stamps.iter().map(check_stamp).collect();
        let extracts: Vec<_> = self.extracts.iter().map(check_extract).collect();

        let refused = self.extracts.iter().zip(&extracts).filter(|(_, checked)| checked.is_err());
        let agreement = refused
            .map(|(note, _)| Agreement::for_refused(note, report))
            .fold(Agreement::from_match(stamps.iter().all(Result::is_ok)), Agreement::max);
        SidecarResults { stamps, extracts, agreement }
    }
}

impl SidecarResults {
    /// The commands that check the authorities' signatures.
    pub(super) fn list_commands(&self) -> Vec<String> {
        self.stamps.iter().flatten().map(|checked| checked.command.clone()).collect()
    }

    pub(super) fn list_findings(&self, lang: Language) -> Vec<Finding> {
        let extracts = self.extracts.iter().map(|extract| describe_extract(extract, lang));
        extracts.chain(self.stamps.iter().map(|stamp| describe_stamp(stamp, lang))).collect()
    }

    pub(super) fn stamps_to_json(&self) -> Vec<Value> {
        let describe = |checked: &Result<CheckedStamp, StampError>| match checked {
            Ok(CheckedStamp { stamp, subject, .. }) => {
                json!({ "holds": true, "of": subject, "time": stamp.time })
            }
            Err(fault) => json!({ "holds": false, "message": fault.to_string() }),
        };
        self.stamps.iter().map(describe).collect()
    }

    pub(super) fn extracts_to_json(&self) -> Vec<Value> {
        let describe = |checked: &Result<Extract, ExtractError>| match checked {
            Ok(extract) => json!({ "holds": true, "voter": extract.voter, "flats": extract.flats }),
            Err(fault) => json!({ "holds": false, "message": fault.to_string() }),
        };
        self.extracts.iter().map(describe).collect()
    }
}

fn describe_stamp(checked: &Result<CheckedStamp, StampError>, lang: Language) -> Finding {
    let (status, text) = match checked {
        Ok(CheckedStamp { stamp, subject, .. }) => {
            let time = format_time(stamp.time, lang);
            let text = [
                format!(
                    "写的是北京时间 {time}，与 {subject} 相符。没有核对时间戳机构的签名，请用下面的命令核对。"
                ),
                format!(
                    "is dated {time}, Beijing time, for {subject}. The authority's signature was \
                     not checked: use the command below."
                ),
            ];
            (Status::Impossible, text)
        }
        Err(fault) => {
            let chinese = match fault {
                StampError::Form => "不是时间戳文件（.tsr），或者损坏了",
                StampError::NotGranted => "时间戳机构没有同意盖这个时间戳",
                StampError::OtherDigest => "不是为这份档案盖的",
            };
            (Status::Failed, [chinese.to_owned(), fault.to_string()])
        }
    };
    Finding { status, name: lang.pick("时间戳", "Time stamp"), text: lang.select(text) }
}

fn describe_extract(checked: &Result<Extract, ExtractError>, lang: Language) -> Finding {
    let (status, text) = match checked {
        Ok(Extract { voter, flats, .. }) => {
            let flats = printable(&flats.join(lang.pick("、", ", ")), TEXT);
            let text = [
                format!(
                    "系统签名证明：{flats}（名册第 {voter} 号）有一张表决票计入了这个结果。它不说明是谁投的、怎么投的、选了什么。"
                ),
                format!(
                    "The service certified that a ballot from {flats} (number {voter} on the \
                     roll) was counted in this result. It does not say who cast it, how, or what \
                     was chosen."
                ),
            ];
            (Status::Passed, text)
        }
        Err(fault) => {
            let chinese = match fault {
                ExtractError::Form => "不是参加证明，或者复制时损坏了",
                ExtractError::OtherPoll => "是另一次表决的",
                ExtractError::Note(_) => "电子签名不对",
                ExtractError::OtherCertificate => "它写的结果不是这份档案里的",
            };
            (Status::Failed, [chinese.to_owned(), printable(&fault.to_string(), TEXT)])
        }
    };
    Finding { status, name: lang.pick("参加证明", "Participation"), text: lang.select(text) }
}
