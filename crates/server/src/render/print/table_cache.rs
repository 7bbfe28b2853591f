//! Caches the pages of a public notice's tables: the roll, the participation list and the cost
//! shares. They have a row for every flat, and anybody can ask for them.
//!
//! The rest of a notice is cheap but can change after it is frozen, so it is rendered for every
//! request. Each request also loads the table first, which checks that it is still public. The
//! pages are then looked up by that very table, so they never need to be invalidated.

use std::any::Any;
use std::convert::Infallible;
use std::fmt::Debug;
use std::sync::{Arc, Weak};

use maud::Html;
use yepiao_flows::base::cache::Cached;
use yepiao_flows::voting::reports::notices::Audience;

use crate::render::print::frame::Frame;
use crate::state::service::Service;

struct TablePages {
    pages: Html,
    bytes: usize,
    /// The key contains the table's address. This keeps another table from getting the same address,
    /// without keeping the rows in memory.
    _table: Weak<dyn Any + Send + Sync>,
}

impl Cached for TablePages {
    fn size_in_bytes(&self) -> usize {
        self.bytes
    }
}

pub(super) struct TableCache<'c> {
    pub(super) service: &'c Service,
    pub(super) reader: Audience,
    pub(super) frame: &'c Frame,
}

impl TableCache<'_> {
    /// Returns the pages of `table`. `details` is everything else that they show. `render` is a
    /// function pointer, so that it cannot capture anything that is missing from the key.
    pub(super) fn render<T: Cached, D: Debug>(
        &self,
        table: &Arc<T>,
        details: &D,
        render: fn(&Frame, &T, &D) -> Html,
    ) -> Html {
        let Self { service, reader, frame } = *self;
        // Staff get a newly loaded roll each time, so nobody could use its pages again.
        if reader != Audience::Public {
            return render(frame, table, details);
        }

        let key = format!("{:p} {frame:?} {details:?}", Arc::as_ptr(table));
        let Ok(cached) = service.caches().memory.get_or_load(&key, || {
            service.metrics().record_load("notice_table");
            let mut pages = render(frame, table, details).into_string();
            pages.shrink_to_fit();

            let bytes = pages.capacity();
            let pages = Html::from_already_escaped(pages);
            Ok::<_, Infallible>(TablePages { pages, bytes, _table: Arc::<T>::downgrade(table) })
        });
        cached.pages.clone()
    }
}
