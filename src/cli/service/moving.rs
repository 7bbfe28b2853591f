//! `yepiao move --to postgres://…`: moves a stopped service from SQLite to PostgreSQL.

use rand_core::Rng as _;
use yepiao_flows::upkeep::moving::{self, MoveError, MoveOutcome};
use yepiao_store::{self as store, Connection};

use super::{Explain as _, options};
use crate::cli::prelude::*;
use crate::cli::random;

pub(super) fn command(lang: Language) -> Command {
    let to = option("to", "URL").env("YEPIAO_MOVE_TO").hide_env_values(true).required(true);
    options::with_database(Command::new("move"), lang)
        .about(lang.pick(
            "把停下的服务从 SQLite 搬到 PostgreSQL",
            "move a stopped service from SQLite to PostgreSQL",
        ))
        .arg(
            to.help(
                lang.pick("新的空数据库：postgres://…", "the new, empty database: postgres://…"),
            ),
        )
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let to = matches.get_one::<String>("to").map_or("", String::as_str);
    if store::sqlite_path(options::database(matches)).is_none() || store::sqlite_path(to).is_some()
    {
        let advice = lang.pick(
            "只能从 SQLite 搬到 PostgreSQL：--database 写 sqlite:文件，--to 写 postgres://…",
            "you can only move from SQLite to PostgreSQL: use --database sqlite:FILE and --to \
             postgres://…",
        );
        return Err(CommandError::new(advice));
    }

    let mut source = options::connect(matches, lang)?;
    let (mut target, _link) = Connection::open_with_timeout(to, None).explain(lang)?;

    let mut id = [0; 16];
    random(lang)?.fill_bytes(&mut id);
    let outcome = moving::move_database(&mut source, &mut target, &hex::encode(id))
        .map_err(|fault| describe_fault(&fault, lang))?;

    let next_step = lang.pick(
        "下一步：把 YEPIAO_DATABASE 改成新的地址，密钥文件不变，再启动服务。旧文件不能再用来启动；它有业主资料，新数据库有了备份以后请删除。",
        "Next: set YEPIAO_DATABASE to the new database, keep the secrets file, and start the \
         service. The old file can no longer be used. It contains personal data, so delete it \
         once the new database has a backup.",
    );
    print(&format!("{}\n{next_step}\n", describe_outcome(&outcome, lang)), lang)?;
    Ok(Exit::Good)
}

fn describe_outcome(outcome: &MoveOutcome, lang: Language) -> String {
    let MoveOutcome::Moved { tables, log_count } = outcome else {
        let message = lang.pick(
            "上次已经搬完，这次没有改动。",
            "The database has already been moved; nothing was changed.",
        );
        return message.into();
    };

    let table_count = tables.len();
    let row_count = tables.iter().map(|table| table.row_count).fold(0, u64::saturating_add);
    lang.select([
        format!(
            "搬完了：{table_count} 张表、{row_count} 行，两边完全相同；{log_count} 份记录都核对过。"
        ),
        format!(
            "Moved {row_count} rows in {table_count} tables. Both databases match, and \
             {log_count} logs are intact."
        ),
    ])
}

fn describe_fault(error: &MoveError, lang: Language) -> CommandError {
    let is_technical =
        matches!(error, MoveError::Migration(_) | MoveError::Store(_) | MoveError::Flow(_));
    let text = match (lang, error) {
        (Language::English, _) if is_technical => {
            format!("{error}. Nothing was lost; run the same command again")
        }
        (Language::English, _) => error.to_string(),
        (Language::Chinese, MoveError::SourceInUse) => {
            "还有程序开着这个 SQLite 数据库，请先停止服务".into()
        }
        (Language::Chinese, MoveError::SourceIsBackup) => {
            "这个文件是备份，可能缺最新的选票。请搬服务自己的数据库，或者先用 yepiao restore 恢复".into()
        }
        (Language::Chinese, MoveError::MovedElsewhere) => {
            "这个数据库已经搬到另一个 PostgreSQL 数据库，请用那一个；那一个丢了的话，请看 docs/operate/postgresql.md".into()
        }
        (Language::Chinese, MoveError::TargetInUse) => {
            "这个 PostgreSQL 数据库里已经有账号或小区，请换一个新的空数据库".into()
        }
        (Language::Chinese, MoveError::TableDiffers(table)) => {
            format!("两边的 {table} 表不一样，没有搬")
        }
        (Language::Chinese, MoveError::LogBroken(id)) => {
            format!("记录 {id} 前后对不上，没有搬。请留好数据库和备份，运行 yepiao doctor")
        }
        (Language::Chinese, _) => format!("没有搬完，资料没有丢，请再运行一次。系统原话：{error}"),
    };
    CommandError(printable(&text, 600))
}
