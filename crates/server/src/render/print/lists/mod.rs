//! Prints the sheets of a consultation (签名册). Each sheet states that responses are not secret, and
//! who can read them.

mod form;
mod notice;
mod table;

pub use table::TableData;
use yepiao_assembly::caveat::Caveat;
use yepiao_assembly::convener::Convener;
use yepiao_assembly::duties::PhoneVotes;
use yepiao_assembly::list::result::{name_verdict, write_disclosure};
use yepiao_assembly::list::{Purpose, State};
use yepiao_assembly::notice::draft::{beginning, spoken};
use yepiao_assembly::relay::Enterer;
use yepiao_assembly::scope::add_to_title;
use yepiao_election::outcome::{Majority, MatterVerdict, Subject};
use yepiao_flows::governance::issues::{self, IssueCount};
use yepiao_flows::governance::lists::{NamedList, caveats, steps};
use yepiao_store::accounts::community;

use crate::prelude::*;
use crate::render::print::board::describe_fingerprint;
use crate::render::print::frame::Frame;
use crate::render::print::{QrLink, heading};

/// Texts longer than this are printed once after the notice, instead of on every sheet.
const MAX_SHORT_TEXT_LEN: usize = 400;
const NO_PERMIT: &str =
    "表决结果和异议是两件事。通过不等于可以开工，还要按本地的规定处理异议、办理手续。";

/// A published consultation that has not been cancelled, with the data needed to print it.
pub struct ListSheets<'l> {
    list: &'l NamedList,
    /// The default frame, with today's date and no QR code.
    frame: Frame,
    /// The title, including the scope.
    title: String,
    /// The link to the consultation on the community's page.
    link: String,
    /// The community's fingerprint, with its label.
    fingerprint: String,
    objections: IssueCount,
    phone_votes: PhoneVotes,
    caveats: Vec<Caveat>,
    has_sms: bool,
    now: Timestamp,
}

impl<'l> ListSheets<'l> {
    pub fn new(
        ctx: &mut Context<'_>,
        service: &Service,
        list: &'l NamedList,
    ) -> Result<Self, Error> {
        match list.state(ctx.now) {
            State::Draft => return Err(Refusal::ListNotOpen.into()),
            State::Cancelled => return Err(Refusal::ListEnded.into()),
            State::Published | State::Open | State::Closed => {}
        }

        let community =
            community::by_id(ctx.conn, &list.row.community_id)?.ok_or(Error::NotFound)?;
        let title = add_to_title(&list.content.title, &list.content.scope);
        let issuer = format!(
            "{}{}",
            list.content.convener.signature(&community.name),
            Enterer::remark(list.relayed_by())
        );

        Ok(Self {
            list,
            frame: Frame::new(service, &community, &issuer, ctx.now)
                .with_subject(&heading(&community.name, &title)),
            title,
            link: format!("{}/e/{}#/lists/{}", service.web_origin(), community.id, list.row.id),
            fingerprint: describe_fingerprint(ctx, &community.id)?,
            objections: issues::count_issues(ctx, &community.id, Some(&list.row.id))?,
            phone_votes: steps::find_phone_votes(ctx, list)?,
            caveats: caveats::list(ctx, list)?,
            has_sms: ctx.sms.is_available(),
            now: ctx.now,
        })
    }

    /// The frame with a QR code that opens the consultation.
    fn frame_with_qr(&self, caption: &'static str) -> Frame {
        self.frame.clone().with_qr(QrLink { link: self.link.clone(), caption })
    }

    fn caption_for_answering(&self) -> &'static str {
        if self.phone_votes.are_taken() {
            "微信扫码\n看全文、填写"
        } else {
            "微信扫码\n看全文"
        }
    }

    fn has_short_text(&self) -> bool {
        self.list.row.purpose != Purpose::Comments
            && self.list.content.text.chars().count() <= MAX_SHORT_TEXT_LEN
    }

    fn describe_day(&self, at: Timestamp) -> String {
        self.frame.calendar.date_at(at.as_millis()).map_or_default(spoken)
    }

    fn describe_period(&self) -> String {
        let from = self
            .list
            .row
            .opens_at
            .and_then(|at| beginning(&self.frame.calendar, at.as_millis()))
            .unwrap_or_default();
        // A consultation can be closed before its time is up.
        let end = self.list.row.closes_at.into_iter().chain(self.list.row.ended_at).min();
        let [until, _] = end
            .and_then(|at| self.frame.calendar.end_in_words(at.as_millis()).ok())
            .unwrap_or_default();
        format!("{from} 至 {until}")
    }

    /// Tells respondents who can read their answers, and whether the result is binding.
    fn describe_terms(&self) -> String {
        let convener = self.list.content.convener;
        // The community's own staff can read the responses regardless of who the convener is.
        let is_own_body =
            matches!(convener, Convener::OwnersCommittee | Convener::PreparatoryGroup);
        let own_staff = if is_own_body { "" } else { "业委会或筹备组、" };
        let readers = format!("{own_staff}{}的工作人员和街道、社区的监督人", convener.name());

        match self.list.row.purpose {
            Purpose::Opinion => {
                format!(
                    "这是意见调查，不是表决，不产生决定。记名，不保密：{readers}看得到每户的回答，对外只公布合计。"
                )
            }
            Purpose::Comments => {
                format!(
                    "这是就草案提意见，不是表决，不产生决定。记名，不保密：{readers}看得到是谁提的；意见和答复会公布，不写姓名。"
                )
            }
            Purpose::SignedVote => {
                format!(
                    "这是记名表决，不保密：{readers}看得到每户的选择，汇总表会交给受理的部门。对外只公布合计和各楼层的分摊，从中可能推算出个别住户的选择。"
                )
            }
            Purpose::Petition => {
                "这是联名，不保密：发起人和街道、社区的监督人看得到名单。对外只公布合计。"
                    .to_owned()
            }
        }
    }

    fn describe_majority(&self) -> Option<String> {
        let needed = match self.list.content.subject?.majority() {
            Majority::Ordinary => "过半数",
            Majority::Special => "四分之三以上",
        };
        Some(format!(
            "按《民法典》第二百七十八条，人数、面积都要有三分之二以上参与，其中人数、面积都有{needed}同意，才通过。"
        ))
    }

    /// Describes a recorded vote's verdict and the current status of any objections.
    fn describe_verdict(&self) -> Option<String> {
        let [verdict, _] = name_verdict(self.list.figures.totals.as_ref()?.verdict?);
        let objections = match (self.objections.open, self.objections.closed) {
            (0, 0) => "没有另行登记的异议".to_owned(),
            (open, 0) => format!("异议 {open} 件，未解决"),
            (0, closed) if self.objections.withdrawn > 0 => {
                format!("异议 {closed} 件，已答复或已撤回")
            }
            (0, closed) => format!("异议 {closed} 件，已答复"),
            (open, closed) => {
                format!("异议 {} 件，其中 {open} 件未解决", open.saturating_add(closed))
            }
        };

        Some(format!("{verdict}；{objections}（截至{}）。", self.describe_day(self.now)))
    }

    /// How the electorate changed and how responses were submitted. Empty until the consultation is
    /// closed.
    fn describe_circumstances(&self) -> Vec<String> {
        let figures = &self.list.figures;
        let mut lines = figures.disclosure.as_ref().map_or_default(write_disclosure);
        lines.extend(figures.checked.describe().map(|[zh, _]| zh));
        lines
    }

    /// Returns the verdict, the majority rule and, for construction work, a note that permits are
    /// still needed. Empty unless this is a closed vote.
    fn explain_verdict(&self) -> Vec<String> {
        let Some(verdict) = self.describe_verdict() else { return Vec::new() };
        let is_carried = self.list.figures.totals.as_ref().and_then(|totals| totals.verdict)
            == Some(MatterVerdict::Carried);
        let is_construction = self.list.content.subject == Some(Subject::Rebuilding);

        let mut sentences = vec![verdict];
        sentences.extend(self.describe_majority());
        sentences.extend((is_carried && is_construction).then(|| NO_PERMIT.to_owned()));
        sentences
    }
}
