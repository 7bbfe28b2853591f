//! Erasing the data that a restore has replaced.

use std::fs;

use super::window::{Laptop, RESTORED, Window, list};

const REMINDER: &str = "Choose 9 to erase it";

fn let_days_pass(laptop: &Laptop, days: u32) {
    laptop.execute(&format!("UPDATE restorations SET at = at - {days} * 86400000"));
}

/// Today shows the operator every failed check.
fn is_on_today(window: &Window) -> bool {
    let report = window.get("system/checks");
    let mut findings = report["findings"].as_array().unwrap().iter();

    findings.any(|finding| finding["level"] == "bad" && finding.to_string().contains("choose 9"))
}

fn count_folders(laptop: &Laptop) -> usize {
    list(&laptop.home(), "data-").len()
}

/// Restores another laptop's stick.
fn restore<'w>(window: &'w mut Window, choice: &str) -> &'w mut Window {
    if window.enter("3").enter(choice).screen.contains("encrypted") {
        window.unlock();
    }
    window.shows(RESTORED)
}

#[test]
fn replaced_data_is_erased_after_thirty_days() {
    let [first, second] = [Laptop::new(), Laptop::new()];
    first.plug_in("E");
    let mut first_window = first.set_up("湖光小区");
    first_window.back_up();

    let mut window = second.start();
    second.take_stick("E", &first);
    restore(&mut window, "1").create_community("南湖小区");
    window.back_up();

    // A new laptop's empty folder is not worth a reminder.
    let_days_pass(&second, 400);
    assert!(!is_on_today(&window));

    first.take_stick("E", &second);
    let window = restore(&mut first_window, "1");
    let_days_pass(&first, 29);
    assert!(!is_on_today(window));

    let_days_pass(&first, 2);
    assert!(is_on_today(window));
    window.enter("1").shows(REMINDER);
    window.enter("9").shows("has all of its entries").enter("").shows("has been erased");

    assert_eq!(count_folders(&first), 1);
    assert!(!window.screen.contains(REMINDER) && !is_on_today(window));
    assert!(window.has_community("南湖小区"));
}

#[test]
fn entries_that_only_the_replaced_data_has_are_not_erased_by_default() {
    let [own, neighbours] = [Laptop::new(), Laptop::new()];
    neighbours.plug_in("E");
    neighbours.set_up("南湖小区").back_up();
    let mut window = own.set_up("湖光小区");
    own.take_stick("E", &neighbours);

    restore(&mut window, "1").shows("kept for 30 days");
    window.enter("9").shows("nothing to erase now");

    let_days_pass(&own, 400);
    window.enter("9").shows("湖光小区").shows("entries that your current data lacks");
    window.enter("").shows("Cancelled").shows(REMINDER);

    fs::write(list(&own.home(), "data-")[0].join("yepiao.db"), "damaged").unwrap();
    for journal in list(&list(&own.home(), "data-")[0], "yepiao.db-") {
        fs::remove_file(journal).unwrap();
    }
    window.enter("9").shows("is damaged, and may hold entries").enter("").shows("Cancelled");
    assert_eq!(count_folders(&own), 2);

    window.enter("9").enter("1").shows("has been erased");
    assert_eq!(count_folders(&own), 1);
}
