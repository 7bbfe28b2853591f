//! The rule for the order of the published candidates.

use crate::base::prelude::*;

column_enum! {
    /// How the candidates were ordered: by the surname's stroke count (姓氏笔画) or by a random
    /// draw.
    pub enum OrderRule { Strokes, Draw }
}

table! {
    /// How the published list of candidates was ordered.
    pub struct Order in candidate_orders (poll_id) {
        pub poll_id: PollId,
        pub rule: OrderRule,
        /// Number of the draw, if a draw decided the order.
        pub draw_seq: Option<i64>,
        /// The groups of names whose order the rule does not decide, as a JSON array.
        pub undecided: String,
        /// The reason given for the order of tied names.
        pub reason: Option<String>,
        /// JSON array of nomination ids, in order.
        pub nominations: String,
    }
}

pub fn find(conn: &mut Connection, poll: &PollId) -> Result<Option<Order>> {
    candidate_orders::table.find(poll).first_optional(conn)
}

/// Stores the order. Replaces an earlier one.
pub fn save_order(conn: &mut Connection, order: &Order) -> Result<()> {
    diesel::delete(candidate_orders::table.find(&order.poll_id)).run(conn)?;
    diesel::insert_into(candidate_orders::table).values(order).run(conn)
}
