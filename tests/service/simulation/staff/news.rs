//! Tells the service what has happened in the world.

use crate::simulation::run::Run;
use crate::simulation::world::News;

impl Run<'_> {
    /// Whatever the service refuses is tried again at every turn.
    pub(super) fn report_news(&mut self) -> Option<()> {
        let position = (0..self.world.news.len()).find(|position| {
            !self.ledger.reported.contains(position)
                && self.report(self.world.news[*position]).is_some()
        })?;

        self.ledger.reported.insert(position);
        Some(())
    }

    fn report(&mut self, news: News) -> Option<()> {
        match news {
            News::Registration(room) => self.submit_registration(room),
            News::Deed(room) => self.enter_deed(room),
            News::NewFile => {
                self.ledger.has_new_file = true;
                self.import_company_file()
            }
            News::Withdrawal(person) => self.record_withdrawal(person),
            News::Resignation(person) => self.record_departure(person, "resigned"),
            News::Objection(poll, grievance) => {
                self.in_poll(poll, |run| run.raise_objection(grievance))
            }
            News::Order(poll) => self.in_poll(poll, Self::record_order),
            News::Appeal(poll) => self.in_poll(poll, Self::record_appeal),
        }
    }
}
