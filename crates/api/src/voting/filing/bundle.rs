//! Builds `filing.zip`, which contains everything that a government office or a court may ask for.
//! Scans are written to a temporary file one at a time.

use std::collections::HashSet;
use std::fs::File;
use std::io::Write as _;

use maud::Html;
use yepiao_crypto::hash::Digest;
use yepiao_election::record::Edition;
use yepiao_election::rules::Calendar;
use yepiao_flows::accounts::audit::{self, Action};
use yepiao_flows::base::files::{self, Kind, Owner};
use yepiao_flows::voting::balloting::doors::{photos, register};
use yepiao_flows::voting::balloting::opening::deliveries::Filter;
use yepiao_flows::voting::balloting::{mandates, paper};
use yepiao_flows::voting::convening::polls::{self, Poll};
use yepiao_flows::voting::convening::{annexes, documents, shares};
use yepiao_flows::voting::reports::notices::{self, Audience};
use yepiao_flows::voting::reports::{filing, folders};
use yepiao_flows::voting::results::{counting, exact_figures, paper_count};
use yepiao_flows::{InternalError, write_error};
use yepiao_server::background::counting::{
    CachedFile, FileBody, FileKind, get_or_build_record, rewrite_record,
};
use yepiao_server::prelude::*;
use yepiao_server::render::print::frame::Frame;
use yepiao_server::render::print::notice_data::{render_notice, render_share_sheet};
use yepiao_server::render::print::pictures::{self, PictureSize};
use yepiao_server::render::print::report::Report;
use yepiao_server::render::print::{self, Document, annex_list, ballots};
use yepiao_server::state::transaction;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, DateTime, ZipWriter};

use crate::voting::filing::locate_scans;
use crate::voting::filing::sheets::{self, SheetContext};

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "filing", {
        download_bundle: Access::community(Permission::SeeFiling),
    });
}

/// Download all documents for the filing office as `filing.zip`.
///
/// The chair and supervisors may do this after the count. Members may only if the exact areas are
/// public, because the bundle has those and `full-record.zip`. Downloads are logged, as it also has
/// personal data.
#[route(GET, "/api/v1/communities/{community}/polls/{poll}/filing/bundle")]
#[responds(200, "A ZIP archive", "application/zip")]
async fn download_bundle(call: StaffCall) -> Answer {
    let pending = call.write_value_with_poll(move |ctx, access, poll| {
        counting::certified_result(ctx, &poll.row.id)?;
        exact_figures::check_may_see_totals(ctx, access, &poll)?;
        let edition = counting::public_edition(ctx, &poll)?;

        audit::record_in_community(ctx, access, Action::FilingExported, &poll.row.id, &[])?;
        let deliveries =
            register::read(ctx, access, &poll, Filter { building: None, stair: None })?;
        Ok((access.clone(), poll, edition, deliveries))
    });
    let (access, poll, edition, deliveries) = pending.await?;

    let service = call.shared_service();
    let bundle_file = call.run_computation(move || -> Result<CachedFile> {
        // The cover sheet prints the stored digest, which must match the enclosed record.
        rewrite_record(&service, &poll.row.id)?;
        let record = get_or_build_record(&service, &poll.row.id, counting::Version::Current)?;
        let mut bundle = transaction::read(&service, |ctx| {
            let source = SheetContext::new(ctx, &service, &access, &poll)?;
            let mut bundle = build_bundle(ctx, &service, &source)?;
            bundle.add_deliveries(ctx, &source, &deliveries)?;
            bundle.append_pdf_list(&source).map(|()| bundle)
        })?;
        bundle.add_file("record.zip", record.file(FileKind::Record))?;
        if edition == Edition::Public {
            bundle.add_file("full-record.zip", record.file(FileKind::FullRecord))?;
        }
        Ok(bundle.finish()?)
    });
    let file = bundle_file.await?.map_err(|failure| call.problem(failure))?;

    let range = 0..file.length;
    Ok(reply::file("application/zip", "filing.zip", &[])
        .set_body(FileBody::new(Arc::new(file), range))
        .map_into_boxed_body())
}

/// Writes all files except the delivery register and the election record. File names never contain
/// user input.
fn build_bundle(
    ctx: &mut Context<'_>,
    service: &Service,
    source: &SheetContext<'_>,
) -> Result<BundleWriter, Error> {
    let mut bundle = BundleWriter::new(source, ctx.now)?;
    let poll = source.poll;
    for (number, sheet) in sheets::build_filing_sheets(ctx, source)? {
        let name = format!("{number:02}-{}", sheet.title);
        bundle.add_document(&format!("{name}.html"), &source.render(&sheet))?;
        if let Some(workbook) = sheet.into_workbook(&poll.rules.rules().calendar.value) {
            bundle.add(&format!("{name}.xlsx"), &workbook.map_err(write_error)?)?;
        }
    }

    if let Some(table) = shares::find_table(ctx, poll)? {
        let sheet = render_share_sheet(ctx, service, poll, &table)?;
        bundle.add_document("分摊/各户预计分摊表.html", &sheet)?;
        let workbook = print::shares::build_workbook(&table).map_err(write_error)?;
        bundle.add("分摊/各户预计分摊表.xlsx", &workbook)?;
    }

    let checklist = filing::checklist(ctx, poll)?;
    let mut added = HashSet::new();
    for item in &checklist {
        for folder in documents::list_folders_of(ctx, poll, &item.folder)? {
            let name = locate_scans(&checklist, &folder);
            let title = if folder == item.folder { &item.name[0] } else { &name };
            if added.insert(folder.clone()) {
                bundle.add_folder(ctx, poll, &folder, &name, title)?;
            }
        }
    }

    for (number, mandate) in (1_u32..).zip(mandates::list(ctx, source.access, poll, "", i64::MAX)?)
    {
        let name = format!("委托与帮扶/{number:02}");
        let title = format!("委托与帮扶　第 {number} 号");
        bundle.add_folder(ctx, poll, &mandate.folder, &name, &title)?;
    }

    for list in paper::hand_out_lists::list(ctx, poll)? {
        let name = format!("送达/签收表{}", list.number);
        let title = format!("第 {} 号纸质选票签收表", list.number);
        bundle.add_folder(ctx, poll, &list.folder(), &name, &title)?;
    }

    bundle.add_box_photos(ctx, source)?;
    for (folder, name, title) in [
        (documents::OFFLINE_FORMS_FOLDER, "计票/断网登记表", "断网登记表"),
        (filing::ANSWER_FOLDER, "答复/答复", "受理单位的答复"),
    ] {
        bundle.add_folder(ctx, poll, folder, name, title)?;
    }

    let paper_count = paper_count::state(ctx, poll)?;
    if paper_count.scan.is_some() && !paper_count.is_recount {
        let (media, bytes) = paper_count::scan(ctx, poll)?;
        let path = format!("计票/纸质票计票单.{}", media.extension());
        bundle.add(&path, &bytes)?;
        bundle.append_uploads("纸质选票计票单", PictureSize::Scan, vec![path])?;
    }
    if let Some((media, bytes)) = paper_count::find_earlier_scan(ctx, poll)? {
        let path = format!("计票/重新计票以前的计票单.{}", media.extension());
        bundle.add(&path, &bytes)?;
        bundle.append_uploads("重新计票以前的计票单", PictureSize::Scan, vec![path])?;
    }
    bundle.add("计票/表决票样张.html", render_sample_ballot(ctx, source)?.to_html().as_bytes())?;

    bundle.add_annexes(ctx, service, source)?;
    for (number, notice) in (1_u32..).zip(notices::public_page(ctx, &poll.row.id, "", i64::MAX)?) {
        let name = format!("公告/{number:02}-{}", notice.text.kind.names()[0]);
        let document = render_notice(ctx, service, poll, &notice, Some(Audience::Office))?;
        bundle.add_document(&format!("{name}.html"), &document)?;

        let mut photos = Vec::new();
        let postings = notices::list_postings(ctx, &notice, "", i64::MAX)?;
        for (photo_number, posting) in (1_u32..).zip(&postings) {
            let (_, bytes) =
                files::open(ctx, Owner(Kind::Posting, &posting.id), &posting.photo_id)?;
            let path = format!("{name}-{photo_number}.jpg");
            bundle.add(&path, &bytes)?;

            // The log is never edited, so staff correct a mistaken photo by adding another.
            let has_later = postings.iter().any(|other| {
                other.place == posting.place
                    && other.seen == posting.seen
                    && other.id.as_str() > posting.id.as_str()
            });
            let note = if has_later { "（这一处后来另传了照片）" } else { "" };
            let time = source.format_time(posting.at);
            photos.push((path, format!("{photo_number}. {}　{time}{note}", posting.place)));
        }
        let title = format!("张贴照片：{}", notice.text.kind.names()[0]);
        let pages = pictures::render(&source.frame, &title, PictureSize::Photo, &photos);
        bundle.append_pages(pages)?;
    }

    let certified = counting::certified_result(ctx, &poll.row.id)?;
    bundle.add("certificate.jws", certified.public_certificate.as_bytes())?;
    Ok(bundle)
}

/// Renders a sample paper ballot that belongs to no voter.
fn render_sample_ballot(
    ctx: &mut Context<'_>,
    source: &SheetContext<'_>,
) -> Result<Document, Error> {
    let header = ballots::Header::new(&source.frame, source.poll);
    let page = ballots::render_sample_ballot(&header, &polls::package(ctx, source.poll)?);
    Ok(page
        .ok_or(InternalError::Bug("the sample ballot's serial number does not fit in a QR code"))?)
}

/// Returns the timestamp for zip entries. Zip uses local time without a zone and cannot store dates
/// before 1980.
fn zip_timestamp(calendar: &Calendar, now: Timestamp) -> Option<DateTime> {
    let local_time = now + TimeDelta::minutes(calendar.utc_offset_minutes.into());
    let time = jiff::tz::Offset::UTC.to_datetime(local_time.to_jiff()?);
    let [month, day, hour, minute] =
        [time.month(), time.day(), time.hour(), time.minute()].map(i8::unsigned_abs);
    DateTime::from_date_and_time(time.year().unsigned_abs(), month, day, hour, minute, 0).ok()
}

/// A zip file that is being written, with the digests of its entries in `sha256sum` format.
struct BundleWriter {
    zip: ZipWriter<File>,
    checksums: String,
    /// When the bundle was created. Used as the date of every file.
    created_at: DateTime,
    /// All sheets added so far, combined into one printable file.
    combined_file: File,
    /// The paths of PDF files, which the combined file cannot show.
    pdf_paths: Vec<String>,
    /// The page layout for scans and photos.
    frame: Frame,
}

impl BundleWriter {
    fn new(source: &SheetContext<'_>, now: Timestamp) -> Result<Self, Error> {
        let created_at =
            zip_timestamp(&source.poll.rules.rules().calendar.value, now).unwrap_or_default();
        let mut combined = tempfile::tempfile().map_err(write_error)?;
        combined
            .write_all(print::combined_file_start(&source.frame.letterhead, "备案材料").as_bytes())
            .map_err(write_error)?;

        Ok(Self {
            zip: ZipWriter::new(tempfile::tempfile().map_err(write_error)?),
            checksums: String::new(),
            created_at,
            combined_file: combined,
            pdf_paths: Vec::new(),
            frame: source.frame.clone(),
        })
    }

    fn begin_file(&mut self, name: &str, digest: Digest) -> Result<(), Error> {
        self.checksums.push_str(&format!("{digest}  {name}\n"));
        // Nearly all bytes are photos and the record, which are compressed already.
        let options = SimpleFileOptions::default()
            .compression_method(CompressionMethod::Stored)
            .last_modified_time(self.created_at);
        self.zip.start_file(name, options).map_err(write_error)
    }

    fn add(&mut self, name: &str, bytes: &[u8]) -> Result<(), Error> {
        self.begin_file(name, Digest::of(bytes))?;
        self.zip.write_all(bytes).map_err(write_error)
    }

    /// Appends pages to the combined file.
    fn append_pages(&mut self, pages: Html) -> Result<(), Error> {
        self.combined_file.write_all(pages.into_string().as_bytes()).map_err(write_error)
    }

    /// Appends uploaded images to the combined file, and adds PDFs to the list of files to print
    /// separately.
    fn append_uploads(
        &mut self,
        title: &str,
        size: PictureSize,
        paths: Vec<String>,
    ) -> Result<(), Error> {
        let captioned = paths.into_iter().map(|path| (path.clone(), path)).collect();
        self.append_captioned(title, size, captioned)
    }

    /// Like `append_uploads`, but takes a path and a caption for each upload.
    fn append_captioned(
        &mut self,
        title: &str,
        size: PictureSize,
        uploads: Vec<(String, String)>,
    ) -> Result<(), Error> {
        let (pdfs, images): (Vec<_>, Vec<_>) =
            uploads.into_iter().partition(|(path, _)| path.rsplit('.').next() == Some("pdf"));
        self.pdf_paths.extend(pdfs.into_iter().map(|(_, caption)| format!("{title}：{caption}")));
        let pages = pictures::render(&self.frame, title, size, &images);
        self.append_pages(pages)
    }

    /// Adds a sheet as a separate file, and appends it to the combined file.
    fn add_document(&mut self, name: &str, document: &Document) -> Result<(), Error> {
        self.append_pages(document.body.clone())?;
        self.add(name, document.to_html().as_bytes())
    }

    fn add_folder(
        &mut self,
        ctx: &mut Context<'_>,
        poll: &Poll,
        folder: &str,
        name: &str,
        title: &str,
    ) -> Result<(), Error> {
        let mut paths = Vec::new();
        for (page, file) in (1_u32..).zip(folders::list(ctx, poll, folder)?) {
            let (_, bytes) = documents::open(ctx, poll, folder, &file.id)?;
            let path = format!("{name}-{page}.{}", file.media.extension());
            self.add(&path, &bytes)?;
            paths.push(path);
        }
        self.append_uploads(title, PictureSize::Scan, paths)
    }

    /// Adds the ballot box photos. People other than the tellers can upload them, even long after
    /// the count, so each caption shows the uploader and the time.
    fn add_box_photos(
        &mut self,
        ctx: &mut Context<'_>,
        source: &SheetContext<'_>,
    ) -> Result<(), Error> {
        let poll = source.poll;
        let folder = documents::BALLOT_BOX_FOLDER;
        let mut photos = Vec::new();
        let uploaders = documents::load_uploaders(ctx, poll)?;
        let milestones = polls::list_milestones(ctx, poll)?;
        let counted_at = milestones
            .iter()
            .find(|milestone| milestone.phase == Phase::Counted)
            .and_then(|count| count.reached_at);

        for (page, file) in (1_u32..).zip(folders::list(ctx, poll, folder)?) {
            let (_, bytes) = documents::open(ctx, poll, folder, &file.id)?;
            let path = format!("计票/开箱照片-{page}.{}", file.media.extension());
            self.add(&path, &bytes)?;

            let uploader = uploaders.get(&file.id).map_or("", String::as_str);
            let upload_label = if counted_at.is_some_and(|at| at <= file.created_at) {
                "在计票完成以后补传"
            } else {
                "上传"
            };
            let caption = format!(
                "{path}　{}　{uploader}{upload_label}",
                source.format_time(file.created_at)
            );
            photos.push((path, caption));
        }
        self.append_captioned("开箱照片", PictureSize::Photo, photos)
    }

    /// Adds the poll's attachments and an index of their numbers and titles.
    fn add_annexes(
        &mut self,
        ctx: &mut Context<'_>,
        service: &Service,
        source: &SheetContext<'_>,
    ) -> Result<(), Error> {
        let attachments = annexes::list(source.poll);
        if attachments.is_empty() {
            return Ok(());
        }

        let list = annex_list::to_document(&source.frame, source.poll, service.web_origin());
        self.add("附件/附件目录.html", list.to_html().as_bytes())?;
        for (number, placed) in (1_u32..).zip(attachments) {
            let digest = placed.annex.sha256.to_string();
            let (file, bytes) = annexes::open(ctx, &source.poll.row.community_id, &digest)?;
            let path = format!("附件/{number:02}.{}", file.media.extension());
            self.add(&path, &bytes)?;
            let title = format!("附件 {number}　{}", placed.annex.title);
            self.append_uploads(&title, PictureSize::Scan, vec![path])?;
        }
        Ok(())
    }

    /// Adds the register of deliveries (送达登记表) and the visit photos, which are named by voter
    /// number.
    fn add_deliveries(
        &mut self,
        ctx: &mut Context<'_>,
        source: &SheetContext<'_>,
        lines: &[register::RegisterRow],
    ) -> Result<(), Error> {
        let register = print::doors::render_register(&source.frame, source.poll, ctx.now, lines);
        self.add_document("送达/表决票送达登记表.html", &register)?;

        for household in lines.iter().map(|line| &line.household) {
            for (photo_number, visit) in
                (1_u32..).zip(household.visits.iter().filter(|visit| visit.row.has_photo))
            {
                let path = format!("送达/{:04}-{photo_number}.jpg", household.summary.number);
                self.add(&path, &photos::unseal(ctx, &visit.row.id)?)?;
            }
        }
        Ok(())
    }

    fn append_pdf_list(&mut self, source: &SheetContext<'_>) -> Result<(), Error> {
        if self.pdf_paths.is_empty() {
            return Ok(());
        }
        let mut sheet = Report::new("要另外打印的 PDF 文件");
        sheet.add_text(self.pdf_paths.join("\n"));
        self.append_pages(source.render(&sheet).body)
    }

    fn add_file(&mut self, name: &str, file: &CachedFile) -> Result<(), Error> {
        self.begin_file(name, file.digest)?;
        file.copy_to(&mut self.zip).map_err(write_error)
    }

    fn finish(mut self) -> Result<CachedFile, Error> {
        self.combined_file.write_all(print::FILE_END.as_bytes()).map_err(write_error)?;
        let combined =
            self.combined_file.try_clone().and_then(CachedFile::new).map_err(write_error)?;
        self.add_file("全部打印.html", &combined)?;

        let checksums = std::mem::take(&mut self.checksums);
        self.add("SHA256SUMS", checksums.as_bytes())?;
        CachedFile::new(self.zip.finish().map_err(write_error)?).map_err(write_error)
    }
}
