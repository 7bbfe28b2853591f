//! Backing up to a stick and restoring from it.

use std::fs;
use std::path::{Path, PathBuf};

use super::window::{Laptop, NOTHING_TO_RESTORE, RESTORED, Window, data_on, list, read_secrets_on};

fn backups_on(stick: &Path) -> Vec<PathBuf> {
    list(&data_on(stick).join("backups"), "yepiao-auto-")
}

fn reminder_level(window: &Window) -> String {
    let report = window.get("system/checks");
    let findings = report["findings"].as_array().unwrap();
    let reminder = findings.iter().find(|finding| finding["topic"] == "backup").unwrap();

    reminder["level"].as_str().unwrap().to_owned()
}

#[test]
fn the_defaults_bring_the_data_of_a_lost_laptop_to_a_new_one() {
    let [lost, new] = [Laptop::new(), Laptop::new()];
    lost.plug_in("E");
    lost.set_up("湖光小区").back_up();
    new.take_stick("E", &lost);
    drop(lost);

    let mut window = new.start();
    window.shows("Restore 湖光小区");
    // The stick is no longer needed once the backup has been offered.
    fs::remove_dir_all(new.drives()).unwrap();
    window.enter("").unlock().shows(RESTORED);
    assert!(window.has_community("湖光小区"));

    drop(window);
    assert!(new.start().has_community("湖光小区"));
}

#[test]
fn the_console_asks_for_a_backup_until_one_has_succeeded() {
    let laptop = Laptop::new();
    let mut window = laptop.set_up("湖光小区");
    window.enter("2").shows("No USB stick was found");

    let stick = laptop.plug_in("E");
    window.enter("2");
    fs::remove_dir(&stick).unwrap();
    window.choose_stick().shows("may be unplugged").shows("No backup was made");
    assert!(!stick.exists());
    assert_eq!(reminder_level(&window), "bad");

    laptop.plug_in("E");
    window.back_up();
    assert_eq!(reminder_level(&window), "good");

    window.create_community("南湖小区");
    assert_eq!(reminder_level(&window), "note");
    fs::write(laptop.data().join("backups/copied-at.txt"), "1000").unwrap();
    assert_eq!(reminder_level(&window), "bad");
}

#[cfg(target_os = "linux")]
#[test]
fn a_stick_keeps_five_backups_and_loses_none_when_it_is_full() {
    let laptop = Laptop::new();
    let stick = laptop.plug_in("E");
    let mut window = laptop.set_up("湖光小区");
    for _ in 0..6 {
        window.back_up();
    }
    let backups = backups_on(&stick);
    assert_eq!(backups.len(), 5);

    let note = stick.join("业票备份/说明 README.txt");
    fs::remove_file(&note).unwrap();
    std::os::unix::fs::symlink("/dev/full", &note).unwrap();

    window.enter("2").enter("").shows("The stick is full");
    assert_eq!(backups_on(&stick), backups);
}

#[test]
fn an_older_backup_gives_way_to_a_newer_one_but_never_the_reverse() {
    let [old, new, drawer] = [Laptop::new(), Laptop::new(), Laptop::new()];
    let mut window = old.set_up("湖光小区");
    old.plug_in("older");
    window.back_up();
    window.create_community("南湖小区");
    window.enter("3").shows(NOTHING_TO_RESTORE);

    new.take_stick("older", &old);
    old.plug_in("newer");
    window.back_up();
    drawer.take_stick("newer", &old);

    let mut window = new.start();
    window.enter("").unlock().shows(RESTORED);
    assert!(!window.has_community("南湖小区"));

    // A later backup of the stale data must not hide the better one on the same stick.
    new.take_stick("newer", &drawer);
    window.back_up();
    window.enter("3").shows("南湖小区").enter("1").shows(RESTORED);
    assert!(window.has_community("南湖小区"));
    window.enter("3").shows(NOTHING_TO_RESTORE);
}

#[test]
fn a_false_start_on_a_new_laptop_does_not_hide_the_real_data() {
    let [lost, false_start, new] = [Laptop::new(), Laptop::new(), Laptop::new()];
    lost.plug_in("E");
    let mut window = lost.set_up("湖光小区");
    window.create_community("南湖小区");
    window.back_up();

    let mut window = false_start.set_up("湖光小区");
    false_start.take_stick("E", &lost);
    window.back_up();
    window.shows("holds more work than this computer");

    new.take_stick("E", &false_start);
    let mut window = new.start();
    window.shows("These backups differ").enter("").shows("Cancelled");
    window.enter("3").enter("1").unlock().shows(RESTORED).shows("login is wangli");
    assert!(window.has_community("南湖小区"));

    window.back_up();
    assert!(!window.screen.contains("WARNING"), "{}", window.screen);

    // Repeating the same keys after a restart must not bring the false start back.
    drop(window);
    let mut window = new.start();
    window.shows("This computer has").shows("is complete");
    window.enter("3").shows("None of these backups holds more work");
    window.enter("1").shows("holds less work").enter("").shows("Cancelled");
    assert!(window.has_community("南湖小区"));
}

#[test]
fn a_neighbours_backup_is_not_restored_by_default_and_can_be_undone() {
    let [own, neighbours] = [Laptop::new(), Laptop::new()];
    neighbours.plug_in("E");
    neighbours.set_up("南湖小区").back_up();
    let mut window = own.set_up("湖光小区");
    own.take_stick("E", &neighbours);

    window.enter("3").shows("already has a community").enter("").shows("Cancelled");
    assert!(window.has_community("湖光小区"));

    window.enter("3").enter("1").unlock().shows(RESTORED);
    assert!(!window.has_community("湖光小区"));

    window.enter("3").shows("Restore 湖光小区").enter("1").shows(RESTORED);
    assert!(window.has_community("湖光小区"));
}

#[test]
fn damaged_backups_are_reported_and_skipped() {
    let [old, new] = [Laptop::new(), Laptop::new()];
    old.plug_in("E");
    let mut window = old.set_up("湖光小区");
    window.back_up();
    window.back_up();
    new.take_stick("E", &old);

    let stick = new.drives().join("E");
    let newest = backups_on(&stick).pop().unwrap();
    fs::File::options().write(true).open(newest).unwrap().set_len(50_000).unwrap();
    let mut window = new.start();
    window.shows("skipped the backup").shows("Restore 湖光小区").enter("0");

    fs::write(data_on(&stick).join("secrets.age"), "damaged").unwrap();
    window.enter("3").shows("secrets file is damaged").shows("No usable backup");
    assert_eq!(list(&new.home(), "data-").len(), 1);
}

#[test]
fn a_damaged_or_missing_database_is_restored_from_the_automatic_backup() {
    let laptop = Laptop::new();
    drop(laptop.set_up("湖光小区"));
    drop(laptop.start());

    for content in [Some("this is not a database"), Some(""), None] {
        for file in list(&laptop.data(), "yepiao.db") {
            fs::remove_file(file).unwrap();
        }
        if let Some(content) = content {
            fs::write(laptop.data().join("yepiao.db"), content).unwrap();
        }

        let mut window = laptop.start();
        window.shows("Yepiao is not running").enter("").shows("automatic backup");
        assert!(window.enter("").shows(RESTORED).has_community("湖光小区"));
    }
}

#[test]
fn lost_secrets_come_back_from_the_stick_without_losing_newer_work() {
    let laptop = Laptop::new();
    let mut window = laptop.set_up("湖光小区");
    laptop.plug_in("E");
    window.back_up();
    window.create_community("南湖小区");
    drop(window);
    for file in list(&laptop.data(), "secrets") {
        fs::remove_file(file).unwrap();
    }

    let mut window = laptop.start();
    window.shows("No work was lost").shows("Yepiao is running");

    assert!(window.has_community("南湖小区"));
}

#[test]
fn lost_secrets_are_repaired_without_a_stick() {
    let laptop = Laptop::new();
    drop(laptop.set_up("湖光小区"));
    fs::write(laptop.data().join("secrets.toml"), "").unwrap();

    let mut window = laptop.start();
    window.shows("No work was lost").shows("Yepiao is running");

    assert!(window.has_community("湖光小区"));
}

#[test]
fn secrets_that_are_damaged_while_running_never_reach_the_stick() {
    let [laptop, other, new] = [Laptop::new(), Laptop::new(), Laptop::new()];
    drop(other.set_up("南湖小区"));
    let stick = laptop.plug_in("E");
    let mut window = laptop.set_up("湖光小区");
    window.enter("2");
    assert!(!window.screen.contains("repaired"), "{}", window.screen);
    let code = window.finish_backup().enter("8").recovery_code();

    let secrets = laptop.data().join("secrets.toml");
    let original = fs::read_to_string(&secrets).unwrap();
    let foreign = fs::read_to_string(other.data().join("secrets.toml")).unwrap();
    for damaged in ["", &foreign] {
        fs::write(&secrets, damaged).unwrap();
        window.enter("2").shows("has been repaired");
        window.enter("").shows("The backup is complete");

        assert!(fs::read_to_string(&secrets).unwrap().trim() == original.trim());
        assert!(read_secrets_on(&stick, &code) == [original.trim()]);
    }

    new.take_stick("E", &laptop);
    assert!(new.start().enter("").unlock().shows(RESTORED).has_community("湖光小区"));
}

#[test]
fn a_backup_saves_secrets_that_only_the_running_service_still_has() {
    let [laptop, new] = [Laptop::new(), Laptop::new()];
    laptop.plug_in("E");
    let mut window = laptop.set_up("湖光小区");
    for file in list(&laptop.data(), "secrets") {
        fs::write(file, "").unwrap();
    }

    window.back_up();

    new.take_stick("E", &laptop);
    assert!(new.start().enter("").unlock().shows(RESTORED).has_community("湖光小区"));
}

#[test]
fn the_automatic_backup_opens_with_the_spare_secrets() {
    let laptop = Laptop::new();
    drop(laptop.set_up("湖光小区"));
    drop(laptop.start());
    for file in [list(&laptop.data(), "yepiao.db"), list(&laptop.data(), "secrets.toml")].concat() {
        fs::remove_file(file).unwrap();
    }

    let mut window = laptop.start();
    window.shows("Yepiao is not running").enter("").shows("automatic backup");

    assert!(window.enter("").shows(RESTORED).has_community("湖光小区"));
}

#[test]
fn a_different_key_on_the_stick_is_kept() {
    let laptop = Laptop::new();
    let stick = laptop.plug_in("E");
    let mut window = laptop.set_up("湖光小区");
    window.back_up();
    fs::write(data_on(&stick).join("secrets.toml"), "another key").unwrap();

    window.back_up();

    let secrets = fs::read_to_string(laptop.data().join("secrets.toml")).unwrap();
    let code = window.enter("8").recovery_code();
    assert!(read_secrets_on(&stick, &code) == [secrets.trim(), "another key"]);
}

#[test]
fn restoring_saves_secrets_that_only_the_running_service_still_has() {
    let laptop = Laptop::new();
    let mut window = laptop.set_up("湖光小区");
    for file in list(&laptop.data(), "secrets") {
        fs::write(file, "").unwrap();
    }

    window.enter("3").shows("No work was lost");

    drop(window);
    assert!(laptop.start().has_community("湖光小区"));
}
