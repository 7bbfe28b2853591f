//! `yepiao admin`: changes that only somebody with access to the server may make.

use yepiao_assembly::message::set::TemplateSet;
use yepiao_election::log::note::Note;
use yepiao_flows::voting::convening::log::RestoreVerdict;
use yepiao_server::{Provider, Service, StartFault, describe_time};
use yepiao_store::ids::{CommunityId, PollId};

use super::restore::{LostPolls, check_complete, describe_undone_changes};
use super::{Explain as _, describe_start_fault, erase, options, second_factor, sms};
use crate::cli::args::{choice_option, group, optional_text, path_argument};
use crate::cli::files;
use crate::cli::files::cannot_read;
use crate::cli::prelude::*;
use crate::cli::verify::parse_saved_note;

pub(super) fn command(lang: Language) -> Command {
    let invite = options::with_service(Command::new("invite"), lang)
        .about(lang.pick("打印一个一次性的邀请链接", "print a single-use invitation link"))
        .arg(
            choice_option("role", &["operator", "chair", "supervisor"])
                .required(true)
                .help(lang.pick("成为什么角色", "the role to grant")),
        )
        .arg(option("community", "ID").help(
            lang.pick("哪个小区；operator 不需要", "the community to join (omit for operators)"),
        ))
        .arg(flag("first").conflicts_with("community").help(lang.pick(
            "已经有系统管理员，就什么都不做；否则作废以前的邀请",
            "do nothing if an operator account exists; otherwise revoke earlier \
             invitations",
        )));

    let reset =
        options::with_service(Command::new("reset-password"), lang)
            .about(lang.pick(
                "打印一个一次性的链接，用来设新密码",
                "print a single-use password reset link",
            ))
            .arg(second_factor::login_argument(lang));

    let reseal = options::with_service(Command::new("reseal"), lang).about(lang.pick(
        "换密钥之后，把旧密钥加密的个人信息重新加密",
        "re-encrypt personal data after rotating a key",
    ));
    let templates = options::with_service(Command::new("sms-templates"), lang).about(lang.pick(
        "打印短信模板，报运营商审核",
        "print the SMS templates to submit for carrier approval",
    ));

    let resume = options::with_service(Command::new("resume"), lang)
        .about(lang.pick(
            "恢复备份或切换备库之后，出示最后签名的检查点，恢复签名",
            "resume signing after a restore or failover, using the latest checkpoints",
        ))
        .arg(path_argument("checkpoints", "FILE").num_args(0..).help(lang.pick(
            "检查点或回执文件，每个进行中的表决至少一个；备份文件夹里的不用写",
            "checkpoints or receipts, at least one per active poll; those in the backup \
             folder are read automatically",
        )))
        .arg(flag("accept-loss").help(lang.pick(
            "没有更新的备份时：缺了记录也继续，公开记录会写明缺了什么",
            "resume despite missing entries, if there is no newer backup; the public log \
             records the loss",
        )))
        .arg(option("without-checkpoint", "POLL").action(ArgAction::Append).help(lang.pick(
            "哪个表决谁都没有检查点，也继续",
            "resume this poll even though nobody has a checkpoint for it",
        )));

    let clock = options::with_service(Command::new("confirm-clock"), lang).about(
        lang.pick("确认服务器现在的时间是对的", "confirm that the server's clock is correct"),
    );

    group("admin")
        .about(
            lang.pick(
                "邀请第一个账号、重设密码、更换密钥、短信模板",
                "manage accounts, keys and SMS",
            ),
        )
        .subcommand(invite)
        .subcommand(reset)
        .subcommands(second_factor::commands(lang))
        .subcommand(reseal)
        .subcommand(templates)
        .subcommand(sms::test_command(lang))
        .subcommand(super::alerts::test_command(lang))
        .subcommand(resume)
        .subcommand(clock)
        .subcommand(erase::command(lang))
        .subcommand(super::strip_pdf::command())
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let Some((name, matches)) = matches.subcommand() else { return Ok(Exit::Good) };
    let open_service = || options::service(matches, lang);

    let message = match name {
        "strip-pdf" => return super::strip_pdf::run(),
        "alert-test" => return super::alerts::run_test(matches, lang),
        "sms-test" => return sms::run_test(open_service()?, matches, lang),
        "erase-community" => return erase::run(&open_service()?, matches, lang),
        "resume" => return run_resume(matches, lang),
        "reset-password" => return reset_password(open_service()?, matches, lang),
        "invite" => invite(&open_service()?, matches).explain(lang)?,
        "second-factor" => second_factor::switch(open_service()?, matches, lang)? + "\n",
        "sign-in-code" => second_factor::make_code(&open_service()?, matches, lang)? + "\n",
        "set-phone" => second_factor::set_phone(&open_service()?, matches, lang)? + "\n",
        "remove-authenticator" => {
            second_factor::remove_authenticator(&open_service()?, matches, lang)? + "\n"
        }
        "sms-templates" => {
            let (provider, set) = sms::parse_provider_and_set(matches, lang)?;
            format_templates(matches, provider, set, lang)
        }
        "confirm-clock" => {
            let now = open_service()?.confirm_clock().explain(lang)?;
            format!("{}: {now}\n", lang.pick("已确认时间", "clock confirmed"))
        }
        _ => {
            let count = open_service()?.reseal().explain(lang)?;
            format!("{}: {count}\n", lang.pick("重新加密", "re-encrypted"))
        }
    };

    print(&message, lang)?;
    Ok(Exit::Good)
}

/// Returns a line with the link, or nothing if `--first` finds an operator.
fn invite(service: &Service, matches: &ArgMatches) -> Result<String, StartFault> {
    let text = |name| optional_text(matches, name).unwrap_or_default();
    let link = match text("role") {
        _ if matches.get_flag("first") => service.invite_first_operator()?,
        "operator" => Some(service.invite_operator()?),
        role => Some(service.invite_into(&CommunityId::new(text("community")), role)?),
    };

    Ok(link.map_or_default(|link| format!("{}\n", *link)))
}

fn reset_password(
    service: Service,
    matches: &ArgMatches,
    lang: Language,
) -> Result<Exit, CommandError> {
    service.check_keys().explain(lang)?;
    let login = optional_text(matches, "login").unwrap_or_default();
    let link = service.reset_password(login).explain(lang)?;

    print(&format!("{}\n", *link), lang)?;
    second_factor::notify_of_reset_link(service, matches, lang);
    Ok(Exit::Good)
}

/// Lists the SMS templates in the format that the provider's console expects. Lines that start with
/// `#` are explanations.
fn format_templates(
    matches: &ArgMatches,
    provider: Provider,
    set: TemplateSet,
    lang: Language,
) -> String {
    if provider.is_codes_only() {
        return String::from(lang.pick(
            "# 阿里云短信认证不用申请模板。请从阿里云赠送的模板里选一个，例如 --sms-template-ids code=100001\n",
            "# This provider does not accept custom templates. Choose one of Alibaba's built-in \
             ones, such as --sms-template-ids code=100001\n",
        ));
    }

    let heading = match set {
        TemplateSet::WithLink => lang.pick(
            "请报备下面的模板。带链接的那一条不批准，请改用 --sms-templates 4-no-link",
            "Register these templates. If the one with a link is rejected, use --sms-templates \
             4-no-link",
        ),
        TemplateSet::WithoutLink => lang.pick(
            "请报备下面不带链接的模板。批准以后，服务加上 --sms-templates 4-no-link",
            "Register these templates, which have no link. Once they are approved, run the \
             service with --sms-templates 4-no-link",
        ),
    };

    let mut text = format!("# {heading}\n");
    for template in options::sms(matches).registrations(set, options::public_url(matches)) {
        text.push_str(&format!("# {}\n", lang.select(template.rule)));
        if let Some(advice) = provider.advise_on_variables(&template) {
            text.push_str(&format!("# {}\n", lang.select(advice)));
        }
        let wording = provider.format_template(&template.words);
        text.push_str(&format!("{}: {wording}\n", template.name));
    }
    text
}

/// Runs `yepiao admin resume`: checks each poll's log against the given checkpoints, and resumes
/// the logs that pass. Exits with a failure while any log still needs a checkpoint.
fn run_resume(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    // A partly restored database may have lost its logs, and would then have nothing to compare.
    check_complete(&mut options::connect(matches, lang)?, lang)?;

    let service = options::service(matches, lang)?;
    service.check_keys().explain(lang)?;

    let accept_loss = matches.get_flag("accept-loss");
    let mut paths: Vec<PathBuf> =
        matches.get_many::<PathBuf>("checkpoints").into_iter().flatten().cloned().collect();
    let mut saved_polls = Vec::new();
    if let Some(folder) = options::backup_folder(matches) {
        saved_polls =
            folder.list_saved_polls().map_err(|error| cannot_read(folder.path(), &error, lang))?;
        let waiting_polls = service.list_waiting_polls().explain(lang)?;
        // Keep a path whose existence cannot be checked, so that it causes an error instead of
        // counting as a missing checkpoint.
        paths.extend(
            waiting_polls
                .iter()
                .map(|poll| folder.checkpoint_path(poll))
                .filter(|path| path.try_exists().unwrap_or(true)),
        );
    } else if paths.is_empty() {
        print_error(lang.pick(
            "注意：没有读到任何检查点。有备份文件夹的，请用 --backup-dir 指定",
            "warning: no checkpoints were read. If you have a backup folder, pass it with --backup-dir",
        ));
    }

    let read_file = |path: &PathBuf| {
        let note = parse_saved_note(&files::read(path, lang)?);
        note.map_err(|fault| CommandError::at(path, printable(&fault.to_string(), 200)))
    };
    let notes = paths.iter().map(read_file).collect::<Result<Vec<Note>, CommandError>>()?;
    service.record_proven_losses(&notes).explain(lang)?;

    let lost_polls = LostPolls::find(&mut options::connect(matches, lang)?, &saved_polls, &notes)
        .explain(lang)?;

    let mut answers = Vec::new();
    for (path, note) in paths.iter().zip(&notes).filter(|(_, note)| !lost_polls.includes(note)) {
        let confirmation =
            service.confirm_log(note, accept_loss).map(|(poll, verdict)| (poll, Some(verdict)));
        answers.push((shown(path), confirmation));
    }
    for poll in matches.get_many::<String>("without-checkpoint").into_iter().flatten() {
        let poll = PollId::new(poll);
        let outcome = service.resume_without_checkpoint(&poll, accept_loss);
        answers.push((printable(&poll, 60), outcome.map(|verdict| (poll, verdict))));
    }

    let mut messages = Vec::new();
    let mut errors = Vec::new();
    for (what, answer) in answers {
        match answer {
            Ok((poll, Some(RestoreVerdict::Lost { entry_count, last_entry_at, accepted }))) => {
                let since = last_entry_at
                    .map_or(["投票开始", "voting began"].map(String::from), describe_time);
                let since = lang.select(since);
                if accepted {
                    messages.push(describe_accepted_loss(&poll, entry_count, &since, lang));
                } else {
                    errors.push(describe_unaccepted_loss(&poll, entry_count, &since, lang));
                }
            }
            Ok((poll, verdict)) => {
                messages.push(describe_possible_loss(&poll, verdict.as_ref(), lang));
            }
            Err(fault) => errors.push(format!("{what}: {}", describe_start_fault(&fault, lang).0)),
        }
    }

    // Several files for the same poll produce the same message.
    messages.dedup();
    errors.dedup();
    let messages = messages.concat()
        + &describe_undone_changes(service.possible_loss_since().explain(lang)?, lang);
    print(&(messages + &lost_polls.describe(lang)), lang)?;

    // Stop before the restore is marked as finished, so that the health checks keep failing.
    if lost_polls.is_certain() && !accept_loss {
        let advice = lang.pick(
            "有表决的选票全部丢失。先找更新的备份；确实没有，就加上 --accept-loss，再请组长贴出公告，重新组织投票",
            "a poll has lost all its ballots. Look for a newer backup first. If there is none, add \
             --accept-loss, and ask the chair to post a notice and hold the vote again",
        );
        errors.push(advice.into());
        return Err(CommandError(errors.join("\n")));
    }

    let waiting_polls = service.list_unconfirmed_logs().explain(lang)?;
    if !errors.is_empty() {
        return Err(CommandError(errors.join("\n")));
    }
    if waiting_polls.is_empty() {
        let outcome = if lost_polls.is_empty() {
            ["已核对，恢复签名\n", "the checkpoints match; signing has resumed\n"]
        } else {
            ["已恢复签名\n", "signing has resumed\n"]
        };
        print(lang.select(outcome), lang)?;
        return Ok(Exit::Good);
    }

    let heading = lang.pick("还缺检查点的表决", "polls that still need a checkpoint");
    print(&format!("{heading}: {}\n{}\n", waiting_polls.len(), waiting_polls.join("\n")), lang)?;
    Ok(Exit::Invalid)
}

/// The message for a log that resumes with no known loss. It warns that a loss cannot be ruled out.
fn describe_possible_loss(
    poll: &PollId,
    verdict: Option<&RestoreVerdict>,
    lang: Language,
) -> String {
    let what = match verdict {
        None => lang.pick("没有检查点，继续。注意：", "resumed without a checkpoint. Warning: "),
        Some(RestoreVerdict::Stale) => lang.pick(
            "继续。注意：这个检查点比备份还旧，",
            "resumed. Warning: this checkpoint is older than the backup, so ",
        ),
        Some(_) => lang.pick(
            "记录齐全，继续。注意：这个检查点不比备份新，",
            "resumed with its log intact. Warning: this checkpoint is no newer than the backup, \
             so ",
        ),
    };
    let next_step = lang.pick(
        "不能证明备份以后没有新的记录；当时还在投票的，可能少了选票。公开页会写明恢复过，请业主查票；以后找到更新的检查点或回执，请再运行一次",
        "later entries may be missing, including ballots if voting had not ended. The poll's page \
         reports the restore and asks owners to check their ballots. If you find a newer \
         checkpoint or receipt, run this again",
    );
    format!("{poll}: {what}{next_step}\n")
}

/// The message for a log that lacks entries and does not resume, with the operator's options.
fn describe_unaccepted_loss(poll: &PollId, entries: u64, since: &str, lang: Language) -> String {
    lang.select([
        format!(
            "{poll}: 备份比检查点旧，缺 {entries} 条记录（{since} 以后的）。先找更新的备份。\
             确实没有，就在命令后面加上 --accept-loss：公开记录会写明缺了什么，{since} \
             以后投票的业主要再投一次"
        ),
        format!(
            "{poll}: the backup is older than the checkpoint and is missing {entries} entries \
             written after {since}. Look for a newer backup first. If there is none, add \
             --accept-loss: the public log will say what is missing, and anyone who voted after \
             {since} has to vote again"
        ),
    ])
}

/// The message for a log that resumes although entries are lost. It says who must vote again.
fn describe_accepted_loss(poll: &PollId, entries: u64, since: &str, lang: Language) -> String {
    lang.select([
        format!("{poll}: 缺 {entries} 条记录，公开记录已经写明，继续。请通知 {since} 以后投票的业主再投一次，或者用纸质选票；投票已经截止的，\
             由组长决定：照常计票（档案会写明缺了什么），或者取消表决，重新发起\n"),
        format!("{poll}: resumed without {entries} entries, and the public log records the loss. Ask \
             everybody who voted after {since} to vote again, or on paper. If voting has ended, \
             the chair either counts the remaining ballots, with the loss noted in the record, \
             or cancels the poll and starts a new one\n"),
    ])
}
