//! Collects the data for printing a notice or a result poster, and chooses the target of its QR
//! code.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use maud::{Html, html};
use yepiao_assembly::notice::{Kind, Part};
use yepiao_flows::voting::convening::nominations;
use yepiao_flows::voting::convening::notice_records::Notice;
use yepiao_flows::voting::convening::polls::{self, Poll};
use yepiao_flows::voting::convening::shares::ShareTable;
use yepiao_flows::voting::reports::notices::{self, Annex, Audience, Boards};
use yepiao_flows::{Context, Error, InternalError};

use crate::render::print::annexes::{self, PhotoUrls};
use crate::render::print::board::describe_fingerprint;
use crate::render::print::board_copies::BoardCopies;
use crate::render::print::frame::Frame;
use crate::render::print::notice::{NoticePage, part_text};
use crate::render::print::offers::render_comparisons;
use crate::render::print::poster::Poster;
use crate::render::print::table_cache::TableCache;
use crate::render::print::{Document, QrLink, annex_list, ballots, heading, shares};
use crate::state::service::Service;

const SEE_RESULT_NOTICE: &str = "提异议的期限和方式见《表决结果公示》。";

/// Returns the QR code's link and caption. The link opens the part of the public page where owners
/// can respond to the notice.
fn qr_target(page: &str, kind: Kind) -> QrLink {
    let (fragment, caption) = match kind {
        Kind::Roll => ("#/roll", "扫码查自己家\n登记、提异议"),
        Kind::DraftRules => ("#/items", "扫码看草案全文"),
        Kind::CallForCandidates => ("#/nominate", "扫码报名"),
        Kind::Candidates => ("#/candidates", "扫码看简历\n提异议"),
        Kind::Meeting => ("", "扫码看全文\n提异议"),
        Kind::Result => ("#/result", "扫码看结果\n提异议"),
        _ => ("", "扫码看本次表决\n的进展和公告"),
    };
    QrLink { link: format!("{page}{fragment}"), caption }
}

pub(super) fn public_page_url(service: &Service, poll: &Poll) -> String {
    format!("{}/p/{}", service.web_origin(), poll.row.id)
}

/// Loads the candidates' photos. Copies for the filing office embed the images, because they are
/// read offline.
fn load_photos(ctx: &mut Context<'_>, poll: &Poll, reader: Audience) -> Result<PhotoUrls, Error> {
    let mut photos = PhotoUrls::new();
    if polls::hides_candidate_details(ctx, poll)? {
        return Ok(photos);
    }

    let candidates = poll.election().into_iter().flat_map(|election| &election.candidates);
    for digest in candidates.filter_map(|candidate| candidate.photo) {
        let id = &poll.row.id;
        let digest = digest.to_string();
        let source = if reader == Audience::Office {
            match nominations::published_photo(ctx, id, &digest) {
                Err(Error::NotFound) => continue,
                photo => format!("data:image/jpeg;base64,{}", STANDARD.encode(photo?.as_slice())),
            }
        } else {
            format!("/api/v1/public/polls/{id}/candidates/photos/{digest}")
        };
        photos.insert(digest, source);
    }
    Ok(photos)
}

/// Renders a notice for printing, with the attachments that `reader` may see. No attachments if
/// `reader` is `None`.
pub fn render_notice(
    ctx: &mut Context<'_>,
    service: &Service,
    poll: &Poll,
    notice: &Notice,
    reader: Option<Audience>,
) -> Result<Document, Error> {
    render_copies(ctx, service, poll, notice, reader, None)
}

/// Renders a copy of a notice for each of its places.
pub fn render_notice_for_boards(
    ctx: &mut Context<'_>,
    service: &Service,
    poll: &Poll,
    notice: &Notice,
) -> Result<Document, Error> {
    let boards = notices::plan_boards(ctx, poll, notice)?;
    render_copies(ctx, service, poll, notice, Some(Audience::Staff), boards.as_ref())
}

/// Renders the full copy, followed by a short one for each of the other boards.
fn render_copies(
    ctx: &mut Context<'_>,
    service: &Service,
    poll: &Poll,
    notice: &Notice,
    reader: Option<Audience>,
    boards: Option<&Boards>,
) -> Result<Document, Error> {
    let origin = service.web_origin();
    let digest = notice.row.digest.as_deref();
    let page = public_page_url(service, poll);
    let public_link = poll.row.public_since.map(|_| page.as_str());
    let qr_link = match (public_link, digest) {
        // The poll has no public page until the roll is published. Link to the notice instead; it
        // will link to that page later.
        (None, Some(digest)) => QrLink {
            link: format!("{origin}/api/v1/public/notices/{digest}/print"),
            caption: "扫码看公告原文",
        },
        _ => qr_target(&page, notice.text.kind),
    };

    let frame = Frame::for_poll(ctx, service, poll)?.with_qr(qr_link);
    let text = notice.to_marked_text(ctx)?;
    // Attachments are signed like their notice, because each is posted separately.
    let frame =
        frame.with_signature(part_text(&text, Part::Signature), part_text(&text, Part::Date));

    let notice_page = NoticePage {
        text: &text,
        title: part_text(&text, Part::Title).to_owned(),
        digest,
        corrected_by: &notice.corrected_by,
        is_superseded: notices::is_superseded(ctx, poll, notice)?,
        fingerprint: &describe_fingerprint(ctx, &poll.row.community_id)?,
        check_link: None,
        frame: &frame,
        origin,
        public_page: public_link,
    };
    let Some(reader) = reader else { return Ok(notice_page.to_document(&html! {})) };

    let subject = heading(&polls::package(ctx, poll)?.community, &poll.title_with_scope());
    let annex_frame = &frame.clone().with_subject(&subject);
    let annexes = &notices::list_annexes(ctx, poll, notice, reader)?;
    let annex_pages = render_annexes(ctx, service, poll, notice, annexes, reader, annex_frame)?;
    let Some(boards) = boards else { return Ok(notice_page.to_document(&annex_pages)) };

    let photos = &load_photos(ctx, poll, reader)?;
    let copies = BoardCopies { poll, notice: &notice_page, boards, annexes, annex_frame, photos };
    Ok(copies.to_document(&annex_pages))
}

fn render_annexes(
    ctx: &mut Context<'_>,
    service: &Service,
    poll: &Poll,
    notice: &Notice,
    listed: &[Annex],
    reader: Audience,
    frame: &Frame,
) -> Result<Html, Error> {
    let mut pages = Vec::new();
    // Explain why the attachment is missing, because the notice still refers to it.
    if listed.is_empty()
        && reader == Audience::Public
        && matches!(notice.text.kind, Kind::Roll | Kind::Candidates)
    {
        let text = "附件里有个人信息。公示的时间过了，或者已经公布了新的版本，网上就不再显示。要查看的，请联系公告上写的受理人。";
        let texts = [("附件已经不在网上".to_owned(), text.to_owned())];
        return Ok(annexes::render_texts(frame, "附件", &texts));
    }

    let tables = TableCache { service, reader, frame };
    for annex in listed {
        pages.push(match annex {
            Annex::Roll(list, digest) => {
                tables.render(list, &(*digest, &poll.scope), |frame, list, (digest, scope)| {
                    annexes::render_roll(frame, &list.to_voters(), *digest, scope)
                })
            }
            Annex::Participants(list) => tables.render(list, &(), |frame, list, ()| {
                annexes::render_participants(frame, &list.to_voters())
            }),
            Annex::Shares(table) => {
                tables.render(table, &(), |frame, table, ()| shares::render_shares(frame, table))
            }
            Annex::Drafts(texts) => annexes::render_texts(frame, "草案全文", texts),
            Annex::Items(texts) => html! {
                (render_comparisons(frame, &poll.items))
                (annexes::render_texts(frame, "表决事项全文", texts))
            },
            Annex::Files => annex_list::render(frame, poll, service.web_origin()),
            Annex::Candidates(digest) => {
                let Some(election) = poll.election() else { continue };
                let photos = load_photos(ctx, poll, reader)?;
                annexes::render_candidates(frame, election, &photos, *digest)
            }
            Annex::SampleBallot => {
                let package = polls::package(ctx, poll)?;
                let sample =
                    ballots::render_sample_ballot(&ballots::Header::new(frame, poll), &package);
                let bug = "the sample ballot's serial number does not fit in a QR code";
                sample.ok_or(InternalError::Bug(bug))?.body
            }
            Annex::Result(result) => {
                let photos = &load_photos(ctx, poll, reader)?;
                let remark = SEE_RESULT_NOTICE;
                Poster { frame, result, election: poll.election(), photos, remark }.render()
            }
        });
    }
    Ok(html! { @for page in &pages { (page) } })
}

/// Renders a table of shares by itself.
pub fn render_share_sheet(
    ctx: &mut Context<'_>,
    service: &Service,
    poll: &Poll,
    table: &ShareTable,
) -> Result<Document, Error> {
    let qr = QrLink { link: public_page_url(service, poll), caption: "扫码看本次表决" };
    Ok(shares::build_document(&Frame::for_poll(ctx, service, poll)?.with_qr(qr), table))
}

/// Renders the result poster of a counted poll, with today's date.
pub fn render_poster(
    ctx: &mut Context<'_>,
    service: &Service,
    poll: &Poll,
) -> Result<Document, Error> {
    let result = notices::read_result(ctx, poll)?;
    let calendar = &poll.rules.rules().calendar.value;
    let remark = match polls::objection_deadline(poll)
        .and_then(|until| calendar.end_in_words(until.as_millis()).ok())
    {
        _ if poll.course.result().is_none() => "结果还没有公布，这一张不能张贴。".to_owned(),
        Some([until, _]) => format!(
            "对结果有异议的，请在 {until} 前{}向{}书面提出。",
            if service.has_public_address() { "扫码提出，或者" } else { "" },
            poll.origin.convener.name()
        ),
        // After a correction, the deadline depends on when its notice is posted.
        None => SEE_RESULT_NOTICE.to_owned(),
    };

    let poster = Poster {
        frame: &Frame::for_poll(ctx, service, poll)?
            .with_qr(qr_target(&public_page_url(service, poll), Kind::Result)),
        result: &result,
        election: poll.election(),
        photos: &load_photos(ctx, poll, Audience::Staff)?,
        remark: &remark,
    };
    Ok(poster.to_document())
}
