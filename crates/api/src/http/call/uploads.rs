//! Receives uploaded files within the limits on size, time and memory.

use std::time::Duration;

use actix_web::web::{self, Bytes};
use yepiao_election::language::Text;
use yepiao_flows::Refusal;
use yepiao_flows::base::files;

use crate::Result;
use crate::http::call::Call;
use crate::http::problem::{Code, Problem};
use crate::render::pdf;
use crate::render::picture::PictureEncoder;
use crate::state::uploads::{Upload, Uploader};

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
        let permit = self
            .service
            .uploads()
            .staff_slots
            .acquire(self.client_ip())
            .await
            .map_err(|code| self.problem(code.into()))?;
        Ok(permit.attach_to(self.read_file(payload, max_bytes, OVERSIZED_FILE_ADVICE).await?))
    }

    /// Reads a body of at most `max_bytes` bytes, with a two-minute timeout. `advice` is added to
    /// the error message if the body is too large.
    async fn read_file(
        &self,
        payload: web::Payload,
        max_bytes: usize,
        advice: Text<&str>,
    ) -> Result<Bytes, Problem> {
        let result = actix_web::rt::time::timeout(
            Duration::from_secs(120),
            payload.to_bytes_limited(max_bytes),
        )
        .await;

        match result {
            Ok(Ok(Ok(bytes))) => Ok(bytes),
            Ok(Err(_)) => {
                let max_mib = max_bytes.div_ceil(1 << 20);
                let [zh, en] = advice;
                let messages = [
                    format!("文件最大 {max_mib} MiB；{zh}"),
                    format!("Files can be at most {max_mib} MiB; {en}"),
                ];
                let explanation =
                    yepiao_flows::Explanation { messages, latest: None, fields: Vec::new() };
                Err(self
                    .problem(Code::TooLarge.into())
                    .with_explanation(Some(Box::new(explanation))))
            }
            Ok(Ok(Err(_))) => Err(self.problem(Code::BadRequest.into())),
            Err(_) => Err(self.problem(Code::TooSlow.into())),
        }
    }

    /// Receives an uploaded photo or document and prepares it for storing, without a database
    /// connection. Check the caller's permissions first, because the whole file is held in memory.
    pub async fn receive_upload(
        &self,
        payload: web::Payload,
        kind: files::Kind,
        sender: Uploader,
    ) -> Result<Upload, Problem> {
        let uploads = self.service.uploads();
        let problem = |code: Code| self.problem(code.into());
        let permit = uploads.slots(sender).acquire(self.client_ip()).await.map_err(problem)?;

        let advice = if kind == files::Kind::Annex {
            OVERSIZED_ATTACHMENT_ADVICE
        } else {
            OVERSIZED_FILE_ADVICE
        };
        let file = self
            .sanitize_file(self.read_file(payload, files::MAX_UPLOAD_BYTES, advice).await?, kind)
            .await?;

        let has_quota = |address| self.service.limits().allow_upload(address, file.content().len());
        if sender == Uploader::Visitor && !self.client_ip().is_none_or(has_quota) {
            return Err(problem(Code::UploadQuota));
        }

        uploads.wait_to_store(sender, permit, file).await.map_err(problem)
    }

    /// Prepares a received photo or document for storing, without a database connection.
    pub async fn sanitize_file(
        &self,
        bytes: Bytes,
        kind: files::Kind,
    ) -> Result<files::SanitisedFile, Problem> {
        let Ok(_permit) = self.service.image_permits().acquire().await else {
            return Err(self.problem(Code::Busy.into()));
        };

        // Other PDFs are evidence that only staff see, so they stay as they were given.
        let is_public_pdf = kind == files::Kind::Annex && files::is_whole_pdf(&bytes);
        let bytes = if is_public_pdf { self.strip_pdf(bytes).await? } else { bytes };

        let result =
            self.run_computation(move || files::sanitise(&PictureEncoder, kind, &bytes)).await?;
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
