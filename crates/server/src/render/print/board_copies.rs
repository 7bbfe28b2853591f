//! The copies of a notice for all its boards, in one document.
//!
//! Only the main board gets the attachments. Every other board gets the notice, the rows of its own
//! building, and the place of the full copy.

use maud::{Html, html};
use yepiao_assembly::notice::Part;
use yepiao_election::roll::MaskedVoter;
use yepiao_flows::voting::convening::polls::Poll;
use yepiao_flows::voting::reports::notices::{Annex, Board, Boards, ResultFigures};

use crate::render::print::annexes::{self, PhotoUrls, describe_digest};
use crate::render::print::frame::Frame;
use crate::render::print::notice::{self, NoticePage, part_text};
use crate::render::print::poster::{self, Poster};
use crate::render::print::{Document, ballots, shares};

pub(super) struct BoardCopies<'c> {
    pub(super) poll: &'c Poll,
    pub(super) notice: &'c NoticePage<'c>,
    pub(super) boards: &'c Boards,
    pub(super) annexes: &'c [Annex],
    pub(super) annex_frame: &'c Frame,
    pub(super) photos: &'c PhotoUrls,
}

impl BoardCopies<'_> {
    /// The pages are not numbered, because a board with pages 17 and 18 would look incomplete.
    pub(super) fn to_document(&self, annex_pages: &Html) -> Document {
        let voters = self.unpack_voters();
        let body = html! {
            (self.notice.render_with_note(None))
            (annex_pages)
            @for board in &self.boards.others {
                (self.render_summary(board))
                @if let Some(building) = &board.building { (self.render_own_rows(&voters, building)) }
            }
        };

        let styles: [&str; 4] = [notice::STYLE, annexes::STYLE, poster::STYLE, &ballots::style()];
        self.notice.frame.to_document(&self.notice.title, &styles, body)
    }

    fn render_summary(&self, board: &Board) -> Html {
        if self.annexes.is_empty() {
            return self.notice.render_with_note(None);
        }

        let note = format!("本份贴在{}。全文和全部附件贴在{}。", board.place, self.boards.main);
        match self.find_summary_result() {
            Some(result) => self.render_poster(result, &note),
            None => self.notice.render_with_note(Some(&note)),
        }
    }

    /// The poster can replace a result notice, unless the notice is marked as a draft or as corrected.
    fn find_summary_result(&self) -> Option<&ResultFigures> {
        let NoticePage { digest, corrected_by, is_superseded, .. } = self.notice;
        if digest.is_none() || *is_superseded || !corrected_by.is_empty() {
            return None;
        }

        self.annexes.iter().find_map(|annex| match annex {
            Annex::Result(result) => Some(result.as_ref()),
            _ => None,
        })
    }

    fn render_poster(&self, result: &ResultFigures, note: &str) -> Html {
        let period = part_text(self.notice.text, Part::TimeWindow);
        let objections = part_text(self.notice.text, Part::Objections);
        let digest = describe_digest("公告", self.notice.digest.unwrap_or_default());

        let poster = Poster {
            frame: self.annex_frame,
            result,
            election: self.poll.election(),
            photos: self.photos,
            remark: &format!("{period}{objections}{note}（{digest}）"),
        };
        poster.render()
    }

    /// Unpacks the notice's list of voters once for all buildings. No notice has two such lists.
    fn unpack_voters(&self) -> Vec<MaskedVoter> {
        let voters = self.annexes.iter().find_map(|annex| match annex {
            Annex::Roll(list, _) | Annex::Participants(list) => Some(list.to_voters()),
            _ => None,
        });
        voters.unwrap_or_default()
    }

    fn render_own_rows(&self, voters: &[MaskedVoter], building: &str) -> Html {
        let frame = self.annex_frame;
        let render = |annex: &Annex| match annex {
            Annex::Roll(_, digest) => {
                annexes::render_roll_of(frame, voters, *digest, &self.poll.scope, building)
            }
            Annex::Participants(_) => annexes::render_participants_in(frame, voters, building),
            Annex::Shares(table) => shares::render_shares_in(frame, table, building),
            Annex::Drafts(_)
            | Annex::Items(_)
            | Annex::Files
            | Annex::Candidates(_)
            | Annex::SampleBallot
            | Annex::Result(_) => html! {},
        };

        html! { @for annex in self.annexes { (render(annex)) } }
    }
}
