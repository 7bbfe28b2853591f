//! Refusals that any request can get, and those about uploaded files.

refusal_table! {
    /// The caller's roles do not allow this.
    Forbidden => (
        403,
        "forbidden",
        [
            "您的角色不能这样操作；请找有权限的人办理",
            "You do not have permission to do this. Ask someone who does"
        ]
    ),
    /// Somebody else changed the object since the caller read it.
    Stale => (
        412,
        "stale",
        ["别人刚刚修改过，请重新读取后再改", "Someone else has just changed this. Reload and try again"]
    ),
    /// A field's value is not accepted.
    Field {
        /// The field's JSON name.
        field: &'static str,
        /// What is wrong with the value.
        reason: FieldError,
    } => (422, "field_invalid", ["有的地方填得不对", "Some fields need correcting"]),
    /// The `Idempotency-Key` was used with another request before.
    KeyReused => (
        422,
        "idempotency_key_reused",
        [
            "这个 Idempotency-Key 已经用于别的请求；新的请求请换一个",
            "This Idempotency-Key was used for another request. Use a new one"
        ]
    ),
    /// The file's type is not accepted here.
    FileKind => (
        415,
        "file_kind",
        [
            "只收 JPG、PNG、WebP 照片；证明材料也可以用 PDF",
            "Upload a JPEG, PNG or WebP photo. Supporting documents can also be PDFs"
        ]
    ),
    /// The image is corrupt, or its content does not match its magic bytes.
    FileUnreadable => (
        422,
        "file_unreadable",
        ["这张照片打不开，请重新拍一张", "This picture cannot be read. Take it again"]
    ),
    /// The image has too many pixels.
    PictureTooLarge => (
        422,
        "picture_too_large",
        [
            format!("这张照片太大，请缩小到 {} 万像素以内再上传", SAFE_PICTURE_PIXELS / 10_000),
            format!(
                "This picture is too large. Reduce it to {} million pixels or fewer",
                SAFE_PICTURE_PIXELS / 1_000_000
            )
        ]
    ),
    /// The maximum number of files is already attached to this object.
    FilesFull => (
        409,
        "files_full",
        ["文件已经够多，请先删掉一个", "You cannot add any more files. Remove one first"]
    ),
    /// The community has used up its quota of files.
    StorageQuota => (
        507,
        "storage_quota",
        [
            "这个小区存的文件已经到了额度，这一份没有保存。请管理系统的人在“系统”页调高文件额度，再传一次；业主也可以把材料直接交给工作人员",
            "The file was not saved because this community's storage is full. Ask the \
             operator to raise the limit under “System”, then try again. Owners can also take \
             documents to a staff member"
        ]
    ),
    /// The remaining disk space is reserved for voting. The error code is the same as for a
    /// full disk.
    DiskReserved => (
        507,
        "disk_full",
        [
            "服务器的磁盘快满了，剩下的空间要留给投票，这份文件或签名没有保存。请告诉管理系统的人腾出空间，再传一次",
            "This file or signature was not saved because the server's remaining disk space is reserved for voting. Ask the operator to free up space, then try again"
        ]
    ),
    /// The attachment is a Word, WPS, Excel or similar office document.
    AnnexIsOfficeFile => (
        415,
        "annex_is_office_file",
        [
            "这是 Word、WPS、Excel 一类的文件，请另存为 PDF 再上传：用 WPS 打开，点“文件”→“输出为 PDF”；用 Word 或 Excel 打开，点“文件”→“另存为”，保存类型选“PDF”。只改文件名不行",
            "This looks like a Word, WPS or Excel file. Save it as PDF and upload that. In WPS: File → Export to PDF. In Word or Excel: File → Save As, then choose PDF. Renaming it is not enough"
        ]
    ),
    /// An attachment is a photo in the HEIC format.
    AnnexIsHeic => (
        415,
        "annex_is_heic",
        [
            "这是 HEIC 格式的照片，很多手机打不开。请在手机上打开它，截屏后上传截图；或者用微信发给自己（不选“原图”），保存后再上传",
            "This is a HEIC photo, which many phones cannot open. Upload a screenshot of it, or send it to yourself in WeChat (not as the full image) and upload that copy"
        ]
    ),
    /// The attachment is a PDF that is damaged, needs a password or is surrounded by other data.
    AnnexDamaged => (
        415,
        "annex_damaged",
        [
            "这份 PDF 不完整、设了密码，或者夹带了别的内容。请重新下载或导出，不要设密码；也可以用浏览器打开它，点“打印”→“另存为 PDF”，再上传新文件",
            "This PDF is incomplete, needs a password or contains extra data. Download it again, export it without a password, or open it in a browser, choose Print → Save as PDF, and upload the new file"
        ]
    ),
    /// The attachment is empty.
    AnnexEmpty => (
        415,
        "annex_empty",
        [
            "这个文件是空的，可能还没有下载完。请先在电脑上打开看一看，再上传",
            "This file is empty and may not have finished downloading. Check that it opens on your computer, then upload it again"
        ]
    ),
    /// The attachment is neither a PDF nor an image, and no more specific error applies.
    AnnexKind => (
        415,
        "annex_kind",
        [
            "附件只能是 PDF 或照片（JPG、PNG、WebP）。压缩包请先解压；其他文件请打开后另存为 PDF",
            "Attachments must be PDFs or pictures (JPEG, PNG, WebP). Unzip any zip file first, and save other files as PDF"
        ]
    ),
}
