//! The service keeps the latest checkpoint of each poll in the backup folder, where `admin resume`
//! finds it after a restore.

use std::fs;
use std::path::Path;

use crate::prelude::*;
use crate::support::wait::wait_for_some;

/// Waits until the file has the checkpoint that the service publishes, and returns it.
#[track_caller]
fn wait_until_saved(server: &Server, open: &Open<'_>, file: &Path) -> String {
    let published = server.get(&open.path("log/checkpoint")).text;
    wait_for_some("the checkpoint is saved", || {
        fs::read_to_string(file).ok().filter(|saved| *saved == published)
    })
}

#[test]
fn checkpoints_in_the_backup_folder_reveal_what_a_restore_lost() {
    let disk = tempfile::tempdir().unwrap();
    let folder = disk.path().join("backups");
    let backup_dir = ["--backup-dir", folder.to_str().unwrap()];
    let server = Server::spawn_with(None, &backup_dir);
    let open = Open::new(&server, 3);
    let poll = open.poll.poll.clone();
    let file = folder.join(format!("checkpoints/{poll}.txt"));
    let casts: Vec<(String, String)> = {
        let teller = open.poll.appoints("teller");
        open.voters
            .iter()
            .map(|voter| (open.token(&teller, voter), open.ballot(voter, 0, 1)))
            .collect()
    };

    // Voting continues while the backup disk is missing, and the service catches up afterwards.
    open.cast(&casts[0].0, &casts[0].1, None).ok(201);
    assert!(!folder.exists());
    fs::create_dir(&folder).unwrap();
    wait_until_saved(&server, &open, &file);

    let printed = program(
        &[&["backup", "--rotate", "--database", server.database()][..], &backup_dir].concat(),
    )
    .ok();
    open.cast(&casts[1].0, &casts[1].1, None).ok(201);
    let before_loss = wait_until_saved(&server, &open, &file);

    let open = open.put_away();
    let restored = format!("sqlite:{}", server.folder().join("restored.db").display());
    program(&["restore", "--database", &restored, printed.lines().next().unwrap()]).ok();
    let server = server.restarted_on(&restored);
    let mut open = open.on(&server, 0);

    let secrets = server.folder().join("secrets.toml");
    let resume = |more: &[&str]| {
        let now = server.now().to_string();
        let command = [
            "admin",
            "resume",
            "--database",
            &restored,
            "--secrets-file",
            secrets.to_str().unwrap(),
        ];
        program(
            &[&command[..], &backup_dir, &["--test-clock", "--test-clock-from", &now], more]
                .concat(),
        )
    };

    assert!(resume(&[]).expect_error().contains("is missing 1 entries"));
    assert_eq!(
        fs::read_to_string(&file).unwrap(),
        before_loss,
        "the restored service leaves it alone"
    );

    assert!(resume(&["--accept-loss"]).ok().contains("resumed without 1 entries"));
    open.cast(&casts[2].0, &casts[2].1, None).ok(201);
    wait_until_saved(&server, &open, &file);
    let replaced = fs::read_dir(folder.join("checkpoints/replaced")).unwrap();
    let replaced: Vec<String> =
        replaced.map(|entry| fs::read_to_string(entry.unwrap().path()).unwrap()).collect();
    assert_eq!(replaced, [before_loss], "the proof of the loss is kept");

    open.ends(None);
    wait_until_saved(&server, &open, &file);
    let record = server.folder().join("record.zip");
    fs::write(&record, server.get(&open.path("record")).bytes).unwrap();
    program(&["verify", record.to_str().unwrap(), "--checkpoint", file.to_str().unwrap()]).ok();
}
