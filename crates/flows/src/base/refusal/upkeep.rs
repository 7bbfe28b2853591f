//! Refusals about rehearsals, erasure, restored databases and the clock.

refusal_table! {
    /// The community already has a rehearsal, or it is a rehearsal itself.
    RehearsalRuns => (
        409,
        "rehearsal_runs",
        [
            "这个小区正在彩排，请先结束那一次",
            "This community already has a rehearsal in progress. End it first"
        ]
    ),
    /// The community is not a rehearsal, so it cannot be deleted.
    NoRehearsal => (
        409,
        "no_rehearsal",
        ["这不是彩排，不能删除", "Only a rehearsal can be deleted"]
    ),
    /// Only the community's staff and owners with a verified identity may access the record.
    RecordNotPublic => (
        410,
        "record_not_public",
        [
            "选举档案的公开期已满。业主可以在公开页的“文件下载”里验证身份后下载，或者向小区的工作人员索取；结果和结果证书仍然公开",
            "The record is no longer public, but the result and certificate still are. Owners \
             can verify their identity under “Downloads” on the public page to download the \
             record, or ask a staff member"
        ]
    ),
    /// The data were erased at the end of their retention period.
    Erased => (
        410,
        "erased",
        [
            "保存期限已满，这些资料已经删除；表决结果和结果证书仍然公开",
            "This data was erased at the end of its retention period. Results and certificates are still public"
        ]
    ),
    /// A supervisor placed the hold on erasure, and the caller is not a supervisor.
    SupervisorsHold => (
        403,
        "supervisors_hold",
        [
            "这是街道、社区暂停的，只有街道、社区能修改或恢复",
            "A supervisor placed this hold on erasing data. Only a supervisor can change or \
             lift it"
        ]
    ),
    /// The deletion of a rehearsal cannot be postponed by a hold, even during a dispute.
    RehearsalNotHeld => (
        409,
        "rehearsal_not_held",
        [
            "彩排到期一律删除；要暂停删除，请回到正式的小区",
            "Rehearsal data is always deleted. You can only put erasure on hold for a real community"
        ]
    ),
    /// A backup was restored. Nothing can be signed for this poll until its latest checkpoint
    /// has been entered.
    Restored => (
        503,
        "restored",
        [
            "服务器出过故障，正在核对记录，暂时不能投票，也不能收票；请稍后再试。纸质选票可以先交给工作人员保管",
            "Voting and ballot entry are paused while records are checked after a server \
             failure. Try again later, or leave a paper ballot with a staff member"
        ]
    ),
    /// The database is empty, but the backup folder contains backups of another database.
    DatabaseEmpty => (
        503,
        "database_empty",
        [
            "数据库是空的，备份文件夹里却有另一个数据库的备份。请从备份恢复；确实要从头开始，请把这些备份移到别处",
            "The database is empty, but the backup folder contains backups of another database. Restore one, or move them elsewhere to start afresh"
        ]
    ),
    /// The system clock differs too much from the latest recorded time and must be checked
    /// manually.
    ClockDoubted => (
        503,
        "clock_doubted",
        [
            "系统的时间要先核对，这一步没有办成。请工作人员在工作台确认时间，然后再试一次",
            "The service's clock must be checked first. Ask staff to confirm the time in the staff console, then try again"
        ]
    ),
}
