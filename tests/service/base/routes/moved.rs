//! Checks that a community's governance data reads the same after `yepiao move` copies it from
//! SQLite to PostgreSQL.

use super::table::{allowed, routes};
use super::world::World;
use crate::support::cluster::Database;
use crate::support::server::{Server, program};

const COMPARED: [&str; 6] = ["/lists", "/petitions", "/terms", "/meetings", "/board", "/issues"];

/// Drafts and printouts contain the request time. `move` compares the stored times itself.
fn drop_times_of_day(text: &str) -> String {
    let is_time = |piece: &&str| matches!(piece.as_bytes(), [b'0'..=b'9', b'0'..=b'9', b':', ..]);
    text.split_inclusive(|sign| !matches!(sign, '0'..='9' | ':' | '.'))
        .filter(|piece| !is_time(piece))
        .collect()
}

#[test]
#[ignore = "needs PostgreSQL"]
fn governance_data_is_unchanged_after_a_database_move() {
    let target = Database::new();
    let server = Server::spawn_with(None, &["--log", "warn"]);
    let world = World::new(&server);
    let close = world.path("/api/v1/communities/{community}/lists/{list}/close");
    world.people["chair"].request("POST", &close).send().ok(200);

    let known = routes()
        .into_iter()
        .map(|route| route.known)
        .filter(|known| known.method == "GET" && known.status == 200);
    let requests: Vec<_> = known
        .filter(|known| COMPARED.iter().any(|part| known.path.contains(part)))
        // Workbooks and evidence files contain the request time in compressed form.
        .filter(|known| !known.path.ends_with(".xlsx") && !known.path.contains("/evidence"))
        .inspect(|known| world.refresh(known.path))
        .map(|known| {
            (
                world.path(known.path),
                allowed(&world, known).map(|person| format!("Bearer {}", person.token)),
            )
        })
        .collect();
    assert!(COMPARED.iter().all(|part| requests.iter().any(|(path, _)| path.contains(part))));

    let pass = world.petition.1.clone();
    let read_all = |server: &Server| {
        Vec::from_iter(requests.iter().map(|(path, token)| {
            let (name, value) =
                token.as_ref().map_or(("Yepiao-Secret", &pass), |token| ("Authorization", token));
            let answer = server.request("GET", path).header(name, value).send();
            assert_eq!(answer.status, 200, "{path}: {}", answer.text);
            drop_times_of_day(&answer.text)
        }))
    };

    // A petition shows who has read it, so the first reading differs from all later ones.
    read_all(&server);
    let before = read_all(&server);
    server.kill();
    program(&["move", "--database", server.database(), "--to", target.url()]).ok();

    let after = read_all(&server.restarted_on(target.url()));
    for ((path, _), (before, after)) in requests.iter().zip(before.iter().zip(&after)) {
        assert_eq!(before, after, "{path}");
    }
}
