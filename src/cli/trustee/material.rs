//! Checks the record before a trustee signs or decrypts anything: `check`, `sign` and `decrypt` all
//! begin here.

use yepiao_election::log::checkpoint::{Checkpoint, CheckpointFault};
use yepiao_election::log::leaf::State;
use yepiao_election::record::{AuditedRecord, Edition, RecordReport, RecordStage, ToDecrypt};
use yepiao_election::weight::{SquareMetres, Weight};

use crate::cli::args::{list_paths, path_argument, required_path};
use crate::cli::prelude::*;
use crate::cli::terminal::wrap_prose;
use crate::cli::text::Chinese as _;
use crate::cli::vault;
use crate::cli::verify::{
    address, audited, describe_losses, entries, later_option, parse_saved_note,
    refuse_public_record,
};

/// The size limit for a checkpoint, which allows for many cosigners.
const MAX_CHECKPOINT_BYTES: u64 = 256 << 10;

pub(in crate::cli) fn record_argument(lang: Language) -> Arg {
    let help = lang.pick("完整档案 full-record.zip", "the full record, full-record.zip");
    path_argument("record", "RECORD").required(true).help(help)
}

pub(super) fn arguments(lang: Language) -> [Arg; 3] {
    [
        record_argument(lang),
        path_option("checkpoint", "FILE").action(ArgAction::Append).help(
            lang.pick("投票期间保存的防改码；可写多次", "a checkpoint you saved (repeatable)"),
        ),
        later_option("FILE", lang),
    ]
}

/// Verifies the record and the saved checkpoints, and prints the statement to sign. If the record
/// is invalid, prints the reason and returns `None` instead.
pub(super) fn check_record(
    matches: &ArgMatches,
    lang: Language,
) -> Result<Option<ToDecrypt>, CommandError> {
    match Material::read(matches, lang) {
        Ok(material) => {
            print(&wrap_prose(&material.shown(lang)), lang)?;
            Ok(Some(material.request))
        }
        Err(MaterialError::Wrong) => Ok(None),
        Err(MaterialError::Unusable(unusable)) => Err(unusable),
    }
}

/// A verified record, with the statement to sign and the tally to decrypt.
struct Material {
    request: ToDecrypt,
    report: RecordReport,
    /// The number of saved checkpoints that match the log.
    matching_checkpoints: usize,
    /// Warnings about lost entries.
    warnings: Vec<String>,
}

/// The reason that a record cannot be signed. It is either invalid (exit code 1) or unusable (exit
/// code 2).
enum MaterialError {
    Wrong,
    Unusable(CommandError),
}

impl From<CommandError> for MaterialError {
    fn from(error: CommandError) -> Self {
        Self::Unusable(error)
    }
}

impl Material {
    /// Checks the whole record and the checkpoints. Prints everything that is wrong.
    fn read(matches: &ArgMatches, lang: Language) -> Result<Self, MaterialError> {
        let path = required_path(matches, "record")?;
        let (_, audited) = audited(path, lang)?;
        refuse_public_record(path, &audited, lang)?;

        let later_paths = list_paths(matches, "later");
        let mut since = Vec::new();
        for path in &later_paths {
            since
                .extend(entries(path).map_err(|obstacle| CommandError(obstacle.line(path, lang)))?);
        }
        let grown = (!later_paths.is_empty()).then(|| audited.grown(&since));
        let warnings = describe_losses(&audited, Edition::Full, lang);
        let AuditedRecord { report, decryption, leaf_hashes, losses, .. } = audited;

        let reject = |text: &str| {
            print_error(&format!("{}: {text}", shown(path)));
            MaterialError::Wrong
        };
        if report.is_valid() && report.stage == RecordStage::Cancelled {
            return Err(reject(lang.pick(
                "本次表决已取消，不开票",
                "the poll was cancelled, so there is nothing to decrypt",
            )));
        }
        let Some(request) = decryption else {
            for ran in report.checks.iter().filter(|ran| ran.failures > 0) {
                for finding in &ran.findings {
                    let fault = printable(&finding.fault.say(lang), 400);
                    print_error(&format!("{}: {}: {fault}", shown(path), finding.file));
                }
            }
            return Err(reject(lang.pick(
                "档案没有通过核对，不要签名；用 yepiao verify 看详情，并告诉其他保管人",
                "the record is not valid, so do not sign. Run yepiao verify for details, and \
                 tell the other trustees",
            )));
        };

        let grown = grown.transpose().map_err(|fault| reject(&fault.say(lang)))?;
        if grown.as_ref().is_some_and(|log| log.state == Some(State::Cancelled)) {
            return Err(reject(lang.pick(
                "本次表决后来已取消，不开票",
                "the poll has since been cancelled, so there is nothing to decrypt",
            )));
        }

        let leaf_hashes = grown.as_ref().map_or(&leaf_hashes, |log| &log.leaf_hashes);
        let mut matching_checkpoints = 0_usize;
        for file in list_paths(matches, "checkpoint") {
            let bytes = vault::read_small(file, MAX_CHECKPOINT_BYTES, lang)?;
            let report_fault = |text: &str| print_error(&format!("{}: {text}", shown(file)));
            let contradict = |why: &str| {
                report_fault(&printable(why, 400));
                reject(lang.pick(
                    "档案与您保存的防改码不符，不要签名；请告诉其他保管人和监督人",
                    "the record contradicts your saved checkpoint, so do not sign. Tell the other trustees and the supervisor",
                ))
            };

            let key = request.opening.log_key().map_err(|fault| contradict(&fault.to_string()))?;
            let note = parse_saved_note(&bytes).map_err(|fault| contradict(&fault.say(lang)))?;
            let (checkpoint, _) =
                Checkpoint::open(&note, &key, &[]).map_err(|fault| contradict(&fault.say(lang)))?;

            match checkpoint.agrees_with(leaf_hashes) {
                Ok(()) => matching_checkpoints = matching_checkpoints.saturating_add(1),
                Err(_) if losses.iter().any(|loss| loss.explains_checkpoint(&checkpoint)) => {
                    report_fault(lang.pick("这份防改码签名以后，服务器从备份恢复过，丢了记录；公开记录写明了。请先问清楚：丢了票的业主有没有重新投",
                    "the log says that the service was restored from a backup and lost entries \
                     after this checkpoint was signed. First ask whether the affected owners \
                     have voted again"));
                }

                // A newer checkpoint cannot be compared with the record without the later entries.
                Err(CheckpointFault::Shortened { .. }) if grown.is_none() => {
                    let url =
                        address(&request.opening.origin, leaf_hashes.len()).unwrap_or_default();
                    let heading = lang.pick("后来的公开记录在 ", "later entries: ");
                    report_fault(&format!("{heading}{}", printable(&url, 400)));
                    return Err(reject(lang.pick(
                    "防改码是档案做好以后签的，还不能比对，先不要签名；请下载后来的公开记录，加 --later 再来",
                    "the checkpoint is newer than the record, so do not sign yet. Download the \
                     later entries and pass them with --later")));
                }
                Err(fault) => return Err(contradict(&fault.say(lang))),
            }
        }

        Ok(Self { request, report, matching_checkpoints, warnings })
    }

    /// Describes the statement that the trustee is about to sign.
    fn shown(&self, lang: Language) -> String {
        let Self { request, report, matching_checkpoints, warnings } = self;
        let parameters = request.election.parameters();
        let log = report.log;
        let name = printable(&parameters.name, 200);
        let uuid = &parameters.uuid;
        let digest = request.statement.digest();
        let statement = &request.statement;
        let code = digest.spoken();

        let mut text = lang.select([
            format!("核对通过：{name}（{uuid}）\n"),
            format!("The record is valid: {name} ({uuid})\n"),
        ]);
        if let Some(part) = &report.participation {
            let entitled = format_weight(part.entitled, lang);
            let took_part = format_weight(part.took_part, lang);
            text.push_str(&lang.select([
                format!("有权表决：{entitled}\n参加表决：{took_part}\n"),
                format!("Eligible:  {entitled}\nTook part: {took_part}\n"),
            ]));
        }

        text.push_str(&lang.select([
            format!(
                "计入的电子选票 {} 张，纸质表决 {} 人，公开记录 {} 条\n",
                log.counting, log.papers, log.leaves
            ),
            format!(
                "{} electronic ballots counted, {} paper ballots, {} log entries\n",
                log.counting, log.papers, log.leaves
            ),
        ]));
        text.extend(warnings.iter().flat_map(|warning| [warning, "\n"]));
        text.push_str(&match matching_checkpoints {
            0 => lang.select([
                "没有与以前的防改码比对（--checkpoint）：有没有删过选票，只能看别人保存的\n"
                    .to_owned(),
                "No saved checkpoint was given (--checkpoint), so this check cannot detect a \
                 truncated log\n"
                    .to_owned(),
            ]),
            _ => lang.select([
                format!("与您保存的 {matching_checkpoints} 份防改码一致\n"),
                format!("Saved checkpoints that match the log: {matching_checkpoints}\n"),
            ]),
        });

        text.push_str(&lang.select([
            format!(
                "\n将要签名的声明：\n  {statement}\n它的摘要：\n  {digest}\n\
                 请与其他保管人通电话，逐位核对这些数字，人人都应相同：\n  {code}\n"
            ),
            format!(
                "\nThe statement to be signed:\n\
                 \x20 {statement}\n\
                 Its digest:\n\
                 \x20 {digest}\n\
                 Compare these digits with the other trustees by phone. They must match:\n\
                 \x20 {code}\n"
            ),
        ]));
        text
    }
}

/// Formats a number of people and their area, as in `350 人，31,250.00 ㎡`.
fn format_weight(Weight { people, area }: Weight, lang: Language) -> String {
    lang.select([
        format!("{people} 人，{} 平方米", SquareMetres(area)),
        format!("{people} people, {} m²", SquareMetres(area)),
    ])
}
