//! The task that tells a community of a change in its place's rules.

use yepiao_store::accounts::community::Community;

use crate::accounts::place_news::{self, PlaceNews};
use crate::upkeep::tasks::kind::{TaskKind, Todo};
use crate::upkeep::tasks::task::{Area, CHAIR, Screen, Stakes, Task, Template};

const CHECK_PLACE: Template = Template {
    kind: TaskKind::Todo(Todo::CheckPlace),
    area: Area::Community,
    roles: CHAIR,
    stakes: Stakes::Nothing,
    title: ["看一下当地的规定", "Check your local rules"],
    hint: ["", ""],
    button: ["去查看", "Check"],
    screen: Screen::Community("settings"),
};

pub(super) fn find_task(community: &Community) -> Option<Task> {
    let [news_zh, news_en] = match place_news::find_unread(community)? {
        PlaceNews::Changed(place) => {
            let [zh, en] = &place.name;
            [
                format!("本系统更新了{zh}的规定，看过以后请点保存"),
                format!("Yepiao's rules for {en} have changed. Read them, and then save"),
            ]
        }
        PlaceNews::Added(place) => {
            let [zh, en] = &place.name;
            [
                format!("本系统新收了{zh}的规定，小区在那里的，请改选它再保存"),
                format!("Yepiao now knows the rules of {en}. If you are there, choose it and save"),
            ]
        }
    };

    let hint = [
        format!("{news_zh}。已经公示名册的表决，仍按原来的规则"),
        format!("{news_en}. Polls with a published roll keep their rules"),
    ];
    Some(Task { hint, ..CHECK_PLACE.build() })
}
