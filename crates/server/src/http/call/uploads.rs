//! Receives uploaded files within the limits on size, time and memory.

use std::future::poll_fn;
use std::pin::pin;
use std::time::Duration;

use actix_web::HttpMessage as _;
use actix_web::body::{BodyStream, MessageBody as _};
use actix_web::rt::time::timeout;
use actix_web::web::{self, Bytes};
use yepiao_flows::base::files::{self, Kind, MAX_UPLOAD_BYTES, SanitisedFile};

use crate::http::body::announced_length;
use crate::prelude::*;
use crate::render::pdf;
use crate::render::picture::PictureEncoder;
use crate::state::uploads::{Upload, UploadSlot, UploadSlots, Uploader};

/// How long a client may take to send a file.
const RECEIVE_TIMEOUT: Duration = Duration::from_secs(120);

/// What to do about a file that is too large, in Chinese and English.
const OVERSIZED_FILE_ADVICE: Text = ["请换小一点的文件", "choose a smaller file"];

/// The advice for an oversized attachment, where choosing a different file is not an option.
const OVERSIZED_ATTACHMENT_ADVICE: Text = [
    "扫描件请用黑白或 150 dpi 重新扫描，或者分成几份；Word、WPS 文件请先另存为 PDF",
    "scan it again in black and white or at 150 dpi, or split it; save a Word or WPS file as PDF first",
];

impl Call {
    /// Receives a file of at most `max_bytes` bytes from staff.
    pub async fn receive_file(
        &self,
        payload: web::Payload,
        max_bytes: usize,
    ) -> Result<Bytes, Problem> {
        let slot = self.wait_for_slot(&self.service.uploads.staff_slots).await;
        let (slot, payload) = discard_if_refused(slot, payload, max_bytes).await?;
        Ok(slot.attach_to(self.read_file(payload, max_bytes, OVERSIZED_FILE_ADVICE).await?))
    }

    async fn wait_for_slot(&self, slots: &UploadSlots) -> Result<UploadSlot, Problem> {
        let slot = slots.acquire(self.client_ip(), announced_length(&self.request)).await;
        slot.map_err(|code| self.problem(code.into()))
    }

    /// Reads a body of at most `max_bytes` bytes. `advice` is added to the error message if the
    /// body is too large.
    async fn read_file(
        &self,
        payload: web::Payload,
        max_bytes: usize,
        advice: Text<&str>,
    ) -> Result<Bytes, Problem> {
        // A growing buffer would leave copies behind, which the allocator keeps for a while.
        let length = announced_length(&self.request).unwrap_or(0);
        let mut bytes = Vec::with_capacity(max_bytes.min(length));

        match read_chunks(payload, max_bytes, |chunk| bytes.extend_from_slice(chunk)).await {
            Ok(()) => Ok(bytes.into()),
            Err(Code::TooLarge) => {
                let max_mib = max_bytes.div_ceil(1 << 20);
                let [zh, en] = advice;
                let messages = if self.request.content_type() == "application/json" {
                    [
                        format!("提交的 JSON 最大 {max_mib} MiB"),
                        format!("The JSON body can be at most {max_mib} MiB"),
                    ]
                } else {
                    [
                        format!("文件最大 {max_mib} MiB；{zh}"),
                        format!("Files can be at most {max_mib} MiB; {en}"),
                    ]
                };
                Err(self.problem(Code::TooLarge.into()).with_detail(messages))
            }
            Err(code) => Err(self.problem(code.into())),
        }
    }

    /// Receives a photo or document from staff and prepares it for storing, without a database
    /// connection. Check the caller's permissions first, because the whole file is held in memory.
    pub async fn receive_upload(
        &self,
        payload: web::Payload,
        kind: Kind,
    ) -> Result<Upload, Problem> {
        let slot = self.wait_for_slot(&self.service.uploads.staff_slots).await;
        let (slot, payload) = discard_if_refused(slot, payload, MAX_UPLOAD_BYTES).await?;

        let advice =
            if kind == Kind::Annex { OVERSIZED_ATTACHMENT_ADVICE } else { OVERSIZED_FILE_ADVICE };
        let bytes = self.read_file(payload, MAX_UPLOAD_BYTES, advice).await?;
        let file = self.sanitize_file(bytes, kind).await?;

        let upload = self.service.uploads.wait_to_store(Uploader::Staff, slot, file).await;
        upload.map_err(|code| self.problem(code.into()))
    }

    /// Like [`Self::receive_upload`], for a visitor. `check` runs first, in a read transaction. It
    /// must authenticate the visitor, and make every refusal that does not depend on the file.
    pub async fn receive_visitor_upload(
        &self,
        payload: web::Payload,
        kind: Kind,
        check: impl Fn(&mut Context<'_>) -> Result<()> + Send + 'static,
    ) -> Result<Upload, Problem> {
        let slot = async {
            self.check_attempt_limit()?;
            self.query_anonymous_value(check).await?;
            self.wait_for_slot(&self.service.uploads.visitor_slots).await
        };
        let (slot, payload) = discard_if_refused(slot.await, payload, MAX_UPLOAD_BYTES).await?;
        let bytes = self.read_file(payload, MAX_UPLOAD_BYTES, OVERSIZED_FILE_ADVICE).await?;

        // Decoding counts against the quota even if the picture is never stored.
        let advance =
            if files::is_whole_pdf(&bytes) { bytes.len() } else { files::ASSUMED_PICTURE_BYTES };
        self.spend_upload_quota(advance)?;
        let file = self.sanitize_file(bytes, kind).await?;
        self.spend_upload_quota(file.content().len().saturating_sub(advance))?;

        let upload = self.service.uploads.wait_to_store(Uploader::Visitor, slot, file).await;
        upload.map_err(|code| self.problem(code.into()))
    }

    fn spend_upload_quota(&self, bytes: usize) -> Result<(), Problem> {
        let has_quota = |address| self.service.limits().allow_upload(address, bytes);
        if bytes == 0 || self.client_ip().is_none_or(has_quota) {
            Ok(())
        } else {
            Err(self.problem(Code::UploadQuota.into()))
        }
    }

    /// Prepares a received photo or document for storing, without a database connection.
    pub async fn sanitize_file(&self, bytes: Bytes, kind: Kind) -> Result<SanitisedFile, Problem> {
        let busy = || self.problem(Code::Busy.into());
        let _turn = self.service.uploads.sanitize_queue.acquire().await.ok().ok_or_else(busy)?;

        // Other PDFs are evidence that only staff see, so they stay as they were given.
        let is_public_pdf = kind == Kind::Annex && files::is_whole_pdf(&bytes);
        let bytes = if is_public_pdf { self.strip_pdf(bytes).await? } else { bytes };

        // The queued uploads need memory too, which leaves none for a spreadsheet at the same time.
        let _no_import = self.service.reservation_queue.take_turn().await.ok_or_else(busy)?;
        let job = move || files::sanitise(&PictureEncoder, kind, &bytes);
        let result = self.service.memory_workers.run_alone(job).await.ok_or_else(busy)?;
        result.map_err(|refusal| self.problem(refusal.into()))
    }

    async fn strip_pdf(&self, bytes: Bytes) -> Result<Bytes, Problem> {
        let program = self.service.program.clone();
        match self.run_computation(move || pdf::strip(&program, &bytes)).await? {
            Ok(Some(stripped)) => Ok(stripped.into()),
            Ok(None) => Err(self.problem(Refusal::AnnexDamaged.into())),
            Err(error) => {
                tracing::error!(%error, "the process that reads a PDF could not be run");
                Err(self.problem(Code::Internal.into()))
            }
        }
    }
}

/// Reads the body of a refused upload to its end, without keeping it. A client that is still
/// sending would otherwise see a broken connection instead of the refusal and its `Retry-After`.
async fn discard_if_refused(
    slot: Result<UploadSlot, Problem>,
    payload: web::Payload,
    max_bytes: usize,
) -> Result<(UploadSlot, web::Payload), Problem> {
    match slot {
        Ok(slot) => Ok((slot, payload)),
        Err(problem) => {
            // The refusal is the same if the body is too large or too slow.
            let _ = read_chunks(payload, max_bytes, |_| ()).await;
            Err(problem)
        }
    }
}

/// Passes a body to `consume` as it arrives, within the limits on size and time.
async fn read_chunks(
    payload: web::Payload,
    max_bytes: usize,
    mut consume: impl FnMut(&[u8]),
) -> Result<(), Code> {
    let read = async {
        let mut body = pin!(BodyStream::new(payload));
        let mut remaining = max_bytes;
        while let Some(chunk) = poll_fn(|cx| body.as_mut().poll_next(cx)).await {
            let chunk = chunk.or(Err(Code::BadRequest))?;
            remaining = remaining.checked_sub(chunk.len()).ok_or(Code::TooLarge)?;
            consume(&chunk);
        }
        Ok(())
    };
    timeout(RECEIVE_TIMEOUT, read).await.unwrap_or(Err(Code::TooSlow))
}
