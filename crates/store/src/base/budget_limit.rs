//! The limits that an operator has set on the System page.

use self::budget_limits::dsl;

use crate::base::prelude::*;

/// Used instead of a community's id in rows that apply to the whole service.
pub const SERVICE_SCOPE: &str = "service";

column_enum! {
    /// What a limit applies to.
    pub enum LimitName {
        /// The daily number of SMS messages for the whole service.
        SmsPerDay,
        /// The daily number of SMS messages for one community.
        SmsPerEstate,
        /// The files of one community, in MiB.
        EstateMib,
        /// The size of the database, in MiB.
        DatabaseMib,
    }
}

table! {
    pub struct StoredLimit in budget_limits (scope, name) {
        /// A community's id, or [`SERVICE_SCOPE`].
        pub scope: String,
        pub name: LimitName,
        pub amount: i64,
    }
}

/// The limits of the service and of one community.
pub fn list_for(conn: &mut Connection, scope: &str) -> Result<Vec<StoredLimit>> {
    let rows = budget_limits::table.filter(dsl::scope.eq(SERVICE_SCOPE).or(dsl::scope.eq(scope)));
    rows.load(conn)
}

/// All limits. They are few, because each was set by hand.
pub fn list_all(conn: &mut Connection) -> Result<Vec<StoredLimit>> {
    budget_limits::table.load(conn)
}

/// Sets a limit, or removes it if `amount` is `None`.
pub fn set(conn: &mut Connection, scope: &str, name: LimitName, amount: Option<i64>) -> Result<()> {
    diesel::delete(budget_limits::table.filter(dsl::scope.eq(scope)).filter(dsl::name.eq(name)))
        .run(conn)?;
    if let Some(amount) = amount {
        diesel::insert_into(budget_limits::table)
            .values(StoredLimit { scope: scope.to_owned(), name, amount })
            .execute(conn)?;
    }
    Ok(())
}
