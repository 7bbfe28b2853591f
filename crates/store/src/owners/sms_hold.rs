//! Holds that pause sending while the SMS provider rejects messages.

use crate::TextEnum as _;
use crate::base::prelude::*;
use crate::owners::message::Topic;

column_enum! {
    /// The problem that the operator must fix.
    pub enum HoldReason {
        Balance,
        Account,
        Keys,
        Permission,
        Clock,
        DailyLimit,
        Signature,
        TestSignature,
        PresetSignature,
        Template,
        NoTemplateId
    }
}

table! {
    /// A hold on all messages, or on those of one template.
    #[derive(Debug)]
    pub struct Hold in sms_holds (template) {
        /// The template's name; empty if all messages are held.
        pub template: String,
        /// The topic that uses the template. It is stored as text, because a newer instance may
        /// have more topics.
        pub topic: Option<String>,
        pub reason: HoldReason,
        /// The provider's error code; empty if the provider was not asked.
        pub code: String,
        pub since: Timestamp,
        /// When the next message is tried.
        pub retry_at: Timestamp,
    }
}

impl Hold {
    pub const fn covers_all(&self) -> bool {
        self.template.is_empty()
    }

    pub fn covers(&self, topic: Topic) -> bool {
        self.covers_all() || self.topic.as_deref() == Some(topic.as_str())
    }
}

/// Returns the holds whose next try is after `cutoff`, the hold on all messages first.
pub fn list(conn: &mut Connection, cutoff: Timestamp) -> Result<Vec<Hold>> {
    let rows = sms_holds::table.filter(sms_holds::retry_at.gt(cutoff)).order(sms_holds::template);
    rows.load(conn)
}

/// Inserts or updates a hold. An existing hold keeps its start time.
pub fn save(conn: &mut Connection, hold: &Hold) -> Result<()> {
    let change = (
        sms_holds::reason.eq(hold.reason),
        sms_holds::code.eq(&hold.code),
        sms_holds::retry_at.eq(hold.retry_at),
    );
    if diesel::update(sms_holds::table.find(&hold.template)).set(change).execute(conn)? == 0 {
        diesel::insert_into(sms_holds::table).values(hold).run(conn)?;
    }
    Ok(())
}

/// Deletes the hold on all messages and the hold on this template. Returns how many there were.
pub fn delete(conn: &mut Connection, template: &str) -> Result<usize> {
    diesel::delete(sms_holds::table.filter(sms_holds::template.eq_any(["", template])))
        .execute(conn)
}

pub fn delete_all(conn: &mut Connection) -> Result<()> {
    diesel::delete(sms_holds::table).run(conn)
}
