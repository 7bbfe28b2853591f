//! The `items` field of the JSON report, which has the figures of the record's edition.

use serde::Serialize;
use yepiao_election::certificate::public::{AreaCheck, PublicItem};
use yepiao_election::certificate::{DecisionItem, ItemStanding};
use yepiao_election::record::{AuditedRecord, Edition};

#[derive(Serialize)]
pub(super) struct ItemObject<'r> {
    #[serde(flatten)]
    item: Item,
    #[serde(flatten)]
    standing: ItemStanding<'r>,
    area_check: &'static str,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Item {
    Exact(Box<DecisionItem>),
    Public(Box<PublicItem>),
}

pub(super) fn list_items(record: &AuditedRecord) -> Option<Vec<ItemObject<'_>>> {
    let annulled = record.annulled();
    let annulments = (0..usize::MAX).map(|position| annulled.contains(&position));

    if record.report.edition == Edition::Full {
        let items = record.decision.as_ref()?.items.iter().zip(annulments);
        let objects = items.map(|(signed, is_annulled)| ItemObject {
            item: Item::Exact(Box::new(signed.clone().in_force(is_annulled))),
            standing: ItemStanding::of(signed, is_annulled),
            area_check: "verified",
        });
        return Some(objects.collect());
    }

    let public = record.public.as_ref()?;
    let items = public.decision.items.iter().zip(&public.area_checks).zip(annulments);
    let objects = items.map(|((signed, area_check), is_annulled)| ItemObject {
        item: Item::Public(Box::new(signed.clone().in_force(is_annulled))),
        standing: ItemStanding::of_public(signed, is_annulled),
        area_check: match area_check {
            AreaCheck::Implied => "implied",
            AreaCheck::Attested => "attested",
        },
    });
    Some(objects.collect())
}
