//! The password and the recovery code that open the secrets on a stick.

use std::fs;
use std::path::Path;

use super::window::{Laptop, RESTORED, data_on, list, secret};
use crate::prelude::*;

const NEW_PASSWORD: &str = " 另一个 long password ";

/// Whether any file under `path` contains `text`.
fn reveals(path: &Path, text: &str) -> bool {
    if path.is_dir() {
        return list(path, "").iter().any(|entry| reveals(entry, text));
    }

    memchr::memmem::find(&fs::read(path).unwrap(), text.as_bytes()).is_some()
}

fn assert_holds_no_secrets(stick: &Path, laptop: &Laptop) {
    let secrets = fs::read_to_string(laptop.data().join("secrets.toml")).unwrap();
    let keys: Vec<&str> =
        secrets.split('"').skip(1).step_by(2).filter(|key| key.len() > 40).collect();

    assert!(!keys.is_empty());
    for text in keys.into_iter().chain([PASSWORD]) {
        assert!(!reveals(stick, text), "the stick holds a secret");
    }
}

#[test]
fn whoever_finds_a_stick_cannot_open_it() {
    let [laptop, finder] = [Laptop::new(), Laptop::new()];
    let stick = laptop.plug_in("E");
    let mut window = laptop.set_up("湖光小区");
    window.back_up();
    assert_holds_no_secrets(&stick, &laptop);
    assert!(!reveals(&stick, &window.enter("8").recovery_code().replace('-', "")));

    finder.take_stick("E", &laptop);
    let mut window = finder.start();
    window.enter("").enter("").enter("a wrong password").shows("does not open the backup");
    window.enter("").enter("2").enter("1111-2222-3333-4444-5555").shows("has 20 digits");
    window.enter("").enter("0").shows("Cancelled");
    assert_eq!(list(&finder.home(), "data-").len(), 1);
}

#[test]
fn the_first_backup_needs_the_right_password_and_a_correct_copy_of_the_code() {
    let laptop = Laptop::new();
    let stick = laptop.plug_in("E");
    let mut window = laptop.set_up("湖光小区");
    window.enter("2").enter("").shows("Type the password");
    window.enter("a typo").shows("choose 4").enter("").shows("No backup was made");

    let code = window.enter("2").enter("").enter(PASSWORD).recovery_code();
    window.enter(&code[1..]).shows("differs").enter("").shows("No backup was made");
    assert!(list(&stick, "").is_empty());

    // What she has already written down stays valid, however her input method types it.
    assert_eq!(window.enter("2").enter("").enter(PASSWORD).recovery_code(), code);
    window.enter(&code.replace('-', " ").replace('1', "１")).shows("The backup is complete");

    drop(window);
    laptop.start().enter("2").enter("").shows("The backup is complete");
}

#[test]
fn the_code_opens_a_stick_whose_password_is_forgotten_and_stays_valid_on_the_new_laptop() {
    let [lost, new] = [Laptop::new(), Laptop::new()];
    lost.plug_in("E");
    let code = lost.set_up("湖光小区").back_up().enter("8").recovery_code();
    new.take_stick("E", &lost);

    let mut window = new.start();
    window.enter("").enter("2").enter(&code).shows(RESTORED);
    window.reset_password(NEW_PASSWORD);

    assert_eq!(window.enter("2").enter("").enter(NEW_PASSWORD).recovery_code(), code);
    window.enter(&code).shows("The backup is complete");

    // The folder of the lost laptop must not keep the old password alive.
    lost.take_stick("E", &new);
    fs::remove_dir_all(lost.home()).unwrap();
    let mut window = lost.start();
    window.enter("").unlock().shows("does not open the backup");
    window.enter(NEW_PASSWORD).shows(RESTORED);
}

#[test]
fn a_damaged_stick_is_not_blamed_on_the_password() {
    let [lost, new] = [Laptop::new(), Laptop::new()];
    let stick = lost.plug_in("E");
    lost.set_up("湖光小区").back_up();
    let path = data_on(&stick).join("secrets.age");
    let mut bytes = fs::read(&path).unwrap();
    *bytes.last_mut().unwrap() ^= 1;
    fs::write(path, bytes).unwrap();

    new.take_stick("E", &lost);
    new.start().enter("").unlock().shows("the secrets file on the stick is damaged");
}

#[test]
fn a_changed_password_is_asked_for_at_the_next_backup() {
    let [lost, new] = [Laptop::new(), Laptop::new()];
    lost.plug_in("E");
    let mut window = lost.set_up("湖光小区");
    window.back_up().reset_password(NEW_PASSWORD);

    window.enter("2").enter("").shows("has changed").enter(PASSWORD).shows("not the password");
    window.enter(NEW_PASSWORD).shows("The backup is complete");

    new.take_stick("E", &lost);
    new.start().enter("").enter("").enter(NEW_PASSWORD).shows(RESTORED);
}

#[test]
fn any_chair_can_encrypt_the_stick_but_a_teller_cannot() {
    let [lost, new] = [Laptop::new(), Laptop::new()];
    lost.plug_in("E");
    let mut window = lost.set_up("湖光小区");
    window.create_community("南湖小区");
    let community = window.get("communities")["items"][1]["id"].as_str().unwrap().to_owned();

    for (role, password) in [("teller", "the counter's password"), ("chair", NEW_PASSWORD)] {
        let path = format!("communities/{community}/invitations");
        let invitation = window.post_signed_in(&path, &json!({ "role": role }));
        let secret = secret(invitation["link"].as_str().unwrap());
        let body = json!({ "secret": secret, "login": role, "name": "林红", "password": password });
        assert_eq!(window.post("invitations/accept", &body), 201);
    }

    window.enter("2").enter("").enter("the counter's password").shows("not the password");
    let code = window.enter(NEW_PASSWORD).recovery_code();
    window.enter(&code).shows("password of 林红");

    new.take_stick("E", &lost);
    let mut window = new.start();
    window.enter("").shows("that 林红 had").enter("").enter(NEW_PASSWORD).shows(RESTORED);
    assert!(window.has_community("湖光小区") && window.has_community("南湖小区"));
}

#[test]
fn an_unencrypted_stick_restores_and_is_encrypted_by_the_next_backup() {
    let [lost, new] = [Laptop::new(), Laptop::new()];
    let stick = lost.plug_in("E");
    lost.set_up("湖光小区").back_up();
    for file in list(&data_on(&stick), "").into_iter().filter(|path| path.is_file()) {
        fs::remove_file(file).unwrap();
    }
    for name in ["secrets.toml", "secrets.replaced-00000000"] {
        fs::copy(lost.data().join("secrets.toml"), data_on(&stick).join(name)).unwrap();
    }

    // A neighbour's backup must stay as it is, because she does not have our code.
    let neighbours = stick.join("业票备份/data-9-00000000/secrets.toml");
    fs::create_dir(neighbours.parent().unwrap()).unwrap();
    fs::write(&neighbours, "other secrets").unwrap();

    new.take_stick("E", &lost);
    new.start().enter("").shows(RESTORED).back_up();

    assert_holds_no_secrets(&new.drives(), &new);
    assert!(reveals(&new.drives(), "other secrets"));
}
