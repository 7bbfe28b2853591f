//! Tests of many polls on one service. They count statements, commits and cache loads through
//! `/metrics` rather than measuring time.

use std::collections::BTreeMap;
use std::io::Write as _;
use std::net::TcpStream;
use std::time::Duration;

use diesel::RunQueryDsl as _;
use diesel::connection::SimpleConnection;

use crate::builders::ballots::{assert_each_logged_once, prepare_ballots};
use crate::builders::{PreparedBallot, agenda, make_key, roll};
use crate::prelude::*;
use crate::support::database::{alter, hold_lock};
use crate::support::sqlite::connect_sqlite;
use crate::support::wait::{Job, read_metric, wait_for_metric, wait_for_round};

const POLL_LOADS: &str = "yepiao_cache_loads_total{kind=\"poll\"}";
const RECORD_LOADS: &str = "yepiao_cache_loads_total{kind=\"record\"}";
const CACHED_BYTES: &str = "yepiao_cache_bytes{place=\"memory\"}";
const STATEMENTS: &str = "yepiao_database_statements_total";
const ROUNDS: &str = "yepiao_scheduler_rounds_total";
const CHECKED: &str = "yepiao_ballots_checked_total";
const COMMITS: &str = "yepiao_ballot_commits_total";

/// Creates `count` communities whose polls are open at the same time.
fn open_polls(server: &Server, count: usize, voters: u32) -> Vec<Open<'_>> {
    let operator = server.operator();
    let begin = |_| {
        let community = operator.create_community("湖光小区");
        let chair = operator.add_staff(&community, "chair");
        let version = chair.import_roll(&community, roll(voters).as_bytes())["id"].clone();
        let body = json!({ "title": "业主大会", "items": agenda() });
        let poll = Announced::draft(chair, community, &body);
        poll.step("publish-roll", &json!({ "roll_version": version }));
        poll
    };
    let mut polls: Vec<Announced<'_>> = (0..count).map(begin).collect();

    server.wait(13 * DAY);
    let mut trustees = Vec::new();
    for poll in &mut polls {
        poll.chair = server.sign_in(&poll.chair.login, PASSWORD);
        poll.waited = 13 * DAY;
        poll.announce();
        poll.create_voters("业主同意由系统制作");
        trustees.push(make_key(server, poll));
        poll.prepares();
    }

    server.wait(21 * DAY);
    for poll in &mut polls {
        poll.chair = server.sign_in(&poll.chair.login, PASSWORD);
        poll.waited = 34 * DAY;
    }
    polls
        .into_iter()
        .zip(trustees)
        .map(|(poll, trustees)| Open::after(server, poll, trustees, 1))
        .collect()
}

fn lock_log(open: &Open<'_>) -> Box<dyn SimpleConnection> {
    hold_lock(
        open.server,
        &format!("UPDATE logs SET appended = appended WHERE poll_id = '{}'", open.poll.poll),
    )
}

#[test]
fn a_poll_is_loaded_once_and_the_least_used_is_evicted() {
    let server = Server::on_sqlite();
    let polls = open_polls(&server, 4, 3);
    let ask = |server: &Server, poll: usize| {
        server.request("POST", &polls[poll].path("challenges")).send().ok(201)
    };

    let roomy = server.peer();
    std::thread::scope(|scope| {
        for request in 0..16 {
            let roomy = &roomy;
            scope.spawn(move || ask(roomy, request % 4));
        }
    });
    assert_eq!(read_metric(&roomy, POLL_LOADS), 4);

    // The cache holds three of the four polls. The first is requested constantly, and the rest in
    // rotation.
    let limit = read_metric(&roomy, CACHED_BYTES) * 7 / 8;
    let tight = server.peer_with_cache(limit);
    ask(&tight, 0);
    for other in [1, 2, 3, 1, 2, 3, 1, 2, 3] {
        ask(&tight, other);
        let loads = read_metric(&tight, POLL_LOADS);
        ask(&tight, 0);
        assert_eq!(read_metric(&tight, POLL_LOADS), loads, "the busy poll was dropped");
        assert!((1..=limit).contains(&read_metric(&tight, CACHED_BYTES)));
    }
    assert!(read_metric(&tight, POLL_LOADS) > 4, "nothing was dropped");
}

/// Counts the SQL statements per scheduler round, including other background work.
fn count_idle_statements(server: &Server) -> u64 {
    wait_for_metric(server, ROUNDS, read_metric(server, ROUNDS) + 1);
    let rounds = read_metric(server, ROUNDS);
    let statements = read_metric(server, STATEMENTS);
    wait_for_metric(server, ROUNDS, rounds + 2);
    (read_metric(server, STATEMENTS) - statements) / (read_metric(server, ROUNDS) - rounds)
}

/// Adds 100 copies of a closed poll that waits for its trustees. Their logs are cancelled, because
/// they have no keys to sign with.
fn copy_closed_poll(server: &Server, poll: &str) {
    let mut sql = String::from("BEGIN IMMEDIATE;");
    for (table, key, also) in [
        ("polls", "id", ""),
        ("logs", "poll_id", ", state = 'cancelled', origin = origin || 'x'"),
        ("counts", "poll_id", ""),
    ] {
        sql += &format!("CREATE TEMP TABLE copy AS SELECT * FROM {table} WHERE {key} = '{poll}';");
        for number in 0..100 {
            sql += &format!(
                "UPDATE copy SET {key} = 'copy-{number}'{also}; INSERT INTO {table} SELECT * FROM copy;"
            );
        }
        sql += "DROP TABLE copy;";
    }
    alter(server, &(sql + "COMMIT"));
}

#[derive(diesel::QueryableByName)]
struct Count {
    #[diesel(sql_type = diesel::sql_types::BigInt)]
    count: i64,
}

#[test]
fn closed_polls_cache_their_records_and_add_no_idle_work() {
    let backups = tempfile::tempdir().unwrap();
    let arguments =
        ["--backup-dir", backups.path().to_str().unwrap(), "--cache-mib", "16", "--log", "warn"];
    let server = Server::spawn_with(None, &arguments);
    let without_polls = count_idle_statements(&server);
    let polls = open_polls(&server, 10, 3);
    server.wait(10 * DAY);
    polls.iter().for_each(|open| open.count_comes_to("signing"));

    for open in polls.iter().chain(&polls) {
        assert_eq!(server.get(&open.path("record")).status, 200);
    }
    assert_eq!(read_metric(&server, RECORD_LOADS), 10);

    copy_closed_poll(&server, &polls[0].poll.poll);
    let with_polls = count_idle_statements(&server);
    assert!(
        without_polls > 0 && with_polls <= without_polls * 3 / 2,
        "{with_polls} statements, {without_polls} without polls"
    );

    // Timers that are due together are all tried in one round. These are refused, because their
    // polls have no result.
    alter(
        &server,
        "INSERT INTO poll_timers (poll_id, action, due_at, try_at) SELECT id, 'final', 0, 0 FROM polls WHERE id LIKE 'copy-%'",
    );
    wait_for_round(&[&server], &[Job::Scheduler]);
    let mut connection = connect_sqlite(server.database().strip_prefix("sqlite:").unwrap());
    let tried = diesel::sql_query(
        "SELECT count(*) AS count FROM poll_timers WHERE poll_id LIKE 'copy-%' AND (try_at > 0 OR done_at > 0)",
    );
    assert_eq!(tried.get_result::<Count>(&mut connection).unwrap().count, 100);
}

/// Casts a ballot in each poll while the writer is blocked. The log of poll `locked` stays locked
/// until all other polls have responded.
fn cast_together(
    polls: &[Open<'_>],
    ballots: &[&PreparedBallot],
    locked: Option<usize>,
) -> Vec<Answer> {
    let server = polls[0].server;
    let log_lock = locked.map(|index| lock_log(&polls[index]));
    let is_sqlite = server.database().starts_with("sqlite:");
    let lock = hold_lock(
        server,
        if is_sqlite { "SELECT 1" } else { "LOCK TABLE log_leaves IN SHARE MODE" },
    );
    let checked = read_metric(server, CHECKED);

    std::thread::scope(|scope| {
        let mut casts = Vec::new();
        for (open, PreparedBallot { token, ballot, hints }) in polls.iter().zip(ballots) {
            casts.push(scope.spawn(move || open.cast(token, ballot, Some(hints))));
            wait_for_metric(server, CHECKED, checked + u64::try_from(casts.len()).unwrap());
        }
        assert!(casts.iter().all(|cast| !cast.is_finished()), "a receipt before the commit");

        drop(lock);
        let waiting = locked.map(|index| (index, casts.remove(index)));
        let mut answers: Vec<Answer> = casts.into_iter().map(|cast| cast.join().unwrap()).collect();
        if let Some((index, cast)) = waiting {
            assert!(!cast.is_finished(), "the others waited until the locked poll gave up");
            drop(log_lock);
            answers.insert(index, cast.join().unwrap());
        }
        answers
    })
}

fn polls_share_a_commit_without_sharing_failures_or_locks(server: &Server) {
    let is_sqlite = server.database().starts_with("sqlite:");
    let polls = open_polls(server, 4, 3);
    let ballots: Vec<_> = polls.iter().map(prepare_ballots).collect();
    let cast = |voter: usize, locked| {
        cast_together(&polls, &Vec::from_iter(ballots.iter().map(|all| &all[voter])), locked)
    };

    let first = cast(0, None);
    assert!(
        (1..=2).contains(&read_metric(server, COMMITS)),
        "{} commits",
        read_metric(server, COMMITS)
    );

    // One poll fails after its log entry is written, in a batch between two healthy polls.
    let broken = &polls[2].poll.poll;
    let (damage, repair) = if is_sqlite {
        let abort = "BEGIN SELECT RAISE(ABORT, 'broken'); END";
        (
            format!(
                "CREATE TRIGGER broken BEFORE INSERT ON ballots WHEN NEW.poll_id = '{broken}' {abort}"
            ),
            "DROP TRIGGER broken",
        )
    } else {
        let damage = format!(
            "ALTER TABLE ballots ADD CONSTRAINT broken CHECK (poll_id <> '{broken}' OR idx < 2)"
        );
        (damage, "ALTER TABLE ballots DROP CONSTRAINT broken")
    };
    alter(server, &damage);
    let second = cast(1, None);
    assert_eq!(second.iter().map(|answer| answer.status).collect::<Vec<_>>(), [201, 201, 503, 201]);
    alter(server, repair);

    // SQLite cannot lock a single poll.
    let third = cast(2, (!is_sqlite).then_some(2));
    assert_eq!(
        polls.iter().map(|open| (open.checkpoint().size, open.turnout())).collect::<Vec<_>>(),
        [(4, 3), (4, 3), (3, 2), (4, 3)]
    );
    for (index, open) in polls.iter().enumerate() {
        let mut acknowledged =
            BTreeMap::from([(0, first[index].ok(201)), (2, third[index].ok(201))]);
        acknowledged.extend((index != 2).then(|| (1, second[index].ok(201))));
        assert_each_logged_once(open, &ballots[index], &acknowledged);
    }
}

#[test]
fn on_sqlite_polls_share_a_commit_but_fail_independently() {
    polls_share_a_commit_without_sharing_failures_or_locks(&Server::on_sqlite());
}

#[test]
#[ignore = "needs PostgreSQL"]
fn on_postgres_polls_share_a_commit_but_fail_and_lock_independently() {
    let server = Server::on_postgres();
    polls_share_a_commit_without_sharing_failures_or_locks(&server);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn on_postgres_a_locked_poll_does_not_block_others_and_a_single_ballot_needs_few_statements() {
    let server = Server::on_postgres();
    let polls = open_polls(&server, 2, 24);
    let locked = &polls[0];
    let free = &polls[1];
    let locked_teller = locked.poll.appoints("teller");
    let teller = free.poll.appoints("teller");
    let waiting: Vec<_> = locked.voters[..3]
        .iter()
        .map(|voter| (locked.token(&locked_teller, voter), locked.ballot(voter, 0, 1)))
        .collect();
    let token = free.token(&teller, &free.voters[0]);
    let ballot = free.ballot(&free.voters[0], 0, 1);

    std::thread::scope(|scope| {
        let lock = lock_log(locked);
        let mut casts = Vec::new();
        for (token, ballot) in &waiting {
            casts.push(scope.spawn(move || locked.cast(token, ballot, None)));
            wait_for_metric(&server, CHECKED, u64::try_from(casts.len()).unwrap());
        }
        free.cast(&token, &ballot, None).ok(201);
        assert!(casts.iter().all(|cast| !cast.is_finished()));
        drop(lock);
        let indexes: Vec<u64> = casts
            .into_iter()
            .map(|cast| locked.promise(&cast.join().unwrap().ok(201)).leaf.index)
            .collect();
        assert_eq!(indexes, [1, 2, 3], "in the order in which they came");
    });
    assert_eq!(
        read_metric(&server, COMMITS),
        3,
        "the two that waited behind the first share a commit"
    );

    // A ballot needs five statements for the initial checks and eight for writing. Background work
    // may inflate some samples, but not all of them.
    let mut counts = Vec::new();
    let is_cheap = free.voters[1..].iter().any(|voter| {
        let token = free.token(&teller, voter);
        let ballot = free.ballot(voter, 0, 1);
        let hints = free.hints(&ballot);
        let before = read_metric(&server, STATEMENTS);
        free.cast(&token, &ballot, Some(&hints)).ok(201);
        let count = read_metric(&server, STATEMENTS) - before;
        counts.push(count);
        (1..=13).contains(&count)
    });
    assert!(is_cheap, "{counts:?}");
    assert_eq!(free.turnout(), 1 + u64::try_from(counts.len()).unwrap());
}

#[test]
#[ignore = "needs PostgreSQL"]
fn on_postgres_a_healthy_poll_continues_when_locked_logs_outnumber_writers() {
    let server = Server::on_postgres();
    // This server has six connections, and two writers for locked logs.
    let polls = open_polls(&server, 5, 3);
    let ballots: Vec<_> = polls.iter().map(prepare_ballots).collect();
    let cast = |poll: usize| {
        polls[poll].cast(&ballots[poll][0].token, &ballots[poll][0].ballot, None).ok(201)
    };

    let receipts: Vec<_> = std::thread::scope(|scope| {
        let locks: Vec<_> = polls[..4].iter().map(lock_log).collect();
        let stuck = [0, 1, 2, 3].map(|poll| scope.spawn(move || cast(poll)));
        wait_for_metric(&server, CHECKED, 4);
        let healthy = cast(4);
        assert!(stuck.iter().all(|cast| !cast.is_finished()));
        drop(locks);
        stuck.into_iter().map(|cast| cast.join().unwrap()).chain([healthy]).collect()
    });

    for (poll, receipt) in receipts.into_iter().enumerate() {
        assert_each_logged_once(&polls[poll], &ballots[poll], &BTreeMap::from([(0, receipt)]));
    }
}

fn a_second_ballot_cannot_overtake_one_whose_connection_dropped(server: &Server) {
    let open = Open::new(server, 3);
    let ballots = prepare_ballots(&open);
    let PreparedBallot { token, ballot: first, .. } = &ballots[0];
    let body = json!({ "ballot": first }).to_string();
    let next = open.ballot(&open.voters[0], 0, 2);
    let head =
        format!("Host: yepiao\r\nAuthorization: Bearer {token}\r\nContent-Type: application/json");

    let lock = lock_log(&open);
    let mut phone = TcpStream::connect(server.address()).unwrap();
    write!(
        phone,
        "POST {} HTTP/1.1\r\n{head}\r\nContent-Length: {}\r\n\r\n{body}",
        open.path("ballots"),
        body.len()
    )
    .unwrap();
    wait_for_metric(server, CHECKED, 1);
    // Reset the connection, because the server would keep handling the request after a normal
    // close.
    socket2::SockRef::from(&phone).set_linger(Some(Duration::ZERO)).unwrap();
    drop(phone);
    open.cast(token, &next, None).problem(409, "cast_in_flight");
    drop(lock);

    wait_for_metric(server, COMMITS, 1);
    assert_eq!((open.checkpoint().size, open.turnout()), (2, 1));
}

stories!(a_second_ballot_cannot_overtake_one_whose_connection_dropped);
