//! `yepiao admin erase-community`: erases the data of a community that is leaving the service.

use yepiao_flows::upkeep::retention::community::EraseOutcome;
use yepiao_server::Service;
use yepiao_store::ids::CommunityId;

use super::{Explain as _, options};
use crate::cli::args::optional_text;
use crate::cli::prelude::*;

pub(super) fn command(lang: Language) -> Command {
    let confirm = lang.pick(
        "小区的名称；不写就只看要删什么",
        "the community's name, to confirm; omit it for a dry run",
    );
    options::with_service(Command::new("erase-community"), lang)
        .about(lang.pick(
            "删除一个小区的全部资料，不能恢复",
            "permanently erase a community and all its data",
        ))
        .arg(
            Arg::new("community")
                .required(true)
                .value_name("ID")
                .help(lang.pick("哪个小区", "the community's ID")),
        )
        .arg(option("confirm", "NAME").help(confirm))
}

pub(super) fn run(
    service: &Service,
    matches: &ArgMatches,
    lang: Language,
) -> Result<Exit, CommandError> {
    let text = |name: &str| optional_text(matches, name);
    let outcome = service
        .erase_community(&CommunityId::new(text("community").unwrap_or_default()), text("confirm"))
        .explain(lang)?;

    let message = printable(&lang.select(describe_outcome(&outcome)), 1000);
    if !matches!(outcome, EraseOutcome::Erased { .. }) {
        return Err(CommandError(message));
    }
    print(&format!("{message}\n"), lang)?;
    Ok(Exit::Good)
}

fn describe_outcome(outcome: &EraseOutcome) -> Text<String> {
    match outcome {
        EraseOutcome::NotFound => [
            "没有这个小区。编号在工作台这个小区的网址里".into(),
            "There is no such community. You can find the ID in its staff console URL".into(),
        ],
        EraseOutcome::OnHold => [
            "没有删除：这个小区因争议暂停了删除。争议结束后，请组长或街道、社区在“资料保存”里恢复"
                .into(),
            "Nothing was erased: this community's data is on hold because of a dispute. Once it \
             is settled, the chair or a supervisor can lift the hold under Retention"
                .into(),
        ],
        EraseOutcome::VotingInProgress { title } => [
            format!("没有删除：“{title}”正在投票。请等投票结束，或请组长先取消"),
            format!(
                "Nothing was erased: people are voting in “{title}”. Wait for voting to end, or \
                 have the chair cancel it"
            ),
        ],
        EraseOutcome::Unconfirmed { name, polls } => [
            format!(
                "还没有删除。将删除“{name}”的名册、{polls} 次表决（连同结果和选举档案）和操作记录，不能恢复。请先让小区下载备案材料；确定要删，加上 --confirm '{name}'"
            ),
            format!(
                "Nothing has been erased yet. This will permanently erase the roll of “{name}”, \
                 its polls ({polls}) with results and records, and its audit log. Have the \
                 community download its filing documents first, then add --confirm '{name}'"
            ),
        ],
        EraseOutcome::Erased { name, accounts } => [
            format!(
                "已删除“{name}”和只在这个小区任职的 {accounts} 个账号。以前的备份里还有这些资料"
            ),
            format!(
                "Erased “{name}” and the accounts that belonged only to it ({accounts}). Earlier \
                 backups still contain the data"
            ),
        ],
    }
}
