//! Advances a server's clock.

use crate::support::server::{PASSWORD, Person, Server};

pub(crate) const DAY: u32 = 24 * 3600;

/// Sets the clock to this instant, which may be years ahead.
pub(crate) fn wait_until(server: &Server, then: jiff::Timestamp) {
    let mut left = u32::try_from(then.as_second() - server.now().as_second()).unwrap();
    while left > 0 {
        let step = left.min(48 * 86_400);
        server.wait(step);
        left -= step;
    }
}

/// Advances the clock by `days` and signs the user in again.
pub(crate) fn wait_days<'s>(server: &'s Server, person: &mut Person<'s>, days: u32) {
    (0..days / 40).for_each(|_| server.wait(40 * DAY));
    server.wait(days % 40 * DAY + 1);
    *person = server.sign_in(&person.login, PASSWORD);
}
