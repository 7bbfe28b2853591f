//! The staff audit log: who did what and when, and who looked at whose personal data. The log is append-only.
//!
//! Each entry holds the digest of the previous one, in one hash chain per community and one for the service itself. [`verify`]
//! detects an entry that was changed, removed or inserted. It detects truncation only if the chain's head was saved elsewhere,
//! which is why `doctor` and `backup` print it. Entries refer to accounts and objects by id and hold no personal data, because
//! they cannot be erased later.
//!
//! Not to be confused with the audit of a poll's record ([`crate::election::record`]) or of an archive
//! ([`crate::election::audit`]).

use ring::digest::{SHA256, digest};
use serde_json::{Map, Value};

use crate::flows::{CommunityAccess, Context, Fault, Result};
use crate::store::audit::{self, Entry};
use crate::store::{self, Connection, StoreError, text_enum};

/// The audit log chain for actions that belong to no community.
pub(crate) const SERVICE_CHAIN: &str = "service";

text_enum! {
    /// The reason why staff look up personal data. `Identity` is allowed only for owners' data, not for staff data.
    pub(crate) enum LookupPurpose { Call, Slips, Meeting, Complaint, Identity }
}

text_enum! {
    /// An action that the log records.
    pub(crate) enum Action {
        CommunityFounded = "community.founded",
        /// A community's data were changed.
        CommunityChanged = "community.changed",
        /// An estate was put into a street office, or taken out.
        OfficeAssigned = "community.office_assigned",
        OfficeCreated = "office.created",
        OfficeChanged = "office.changed",
        /// A rehearsal was started for the community.
        RehearsalBegun = "rehearsal.begun",
        /// The community's rehearsal was deleted.
        RehearsalEnded = "rehearsal.ended",
        /// A member of the staff downloaded a record that is no longer public.
        RecordDownloaded = "looked.record",
        /// An owner downloaded a record that is no longer public. The audit entry's `object` is the owner's unit.
        RecordDownloadedByOwner = "looked.record_for_roll_unit",
        /// Personal data were erased because their retention period ended.
        DataErased = "retention.erased",
        /// Erasure was put on hold because of a dispute.
        HoldPlaced = "retention.held",
        /// The hold that blocked erasure was removed.
        HoldLifted = "retention.hold_lifted",
        /// A community was erased from the command line.
        CommunityErased = "community.erased",
        /// A link that grants a role was created.
        Invited = "staff.invited",
        /// A link that grants a role was withdrawn.
        InvitationWithdrawn = "staff.invitation_withdrawn",
        /// Somebody accepted a role through a link.
        Joined = "staff.joined",
        /// A canvasser's building assignment was changed.
        BuildingsAssigned = "staff.buildings_assigned",
        RoleRemoved = "staff.role_removed",
        /// Somebody got the role that goes with their office on the committee.
        RolePassedOn = "staff.role_passed_on",
        TermBegun = "term.begun",
        /// A term's dates or offices, or a member's details, were changed.
        TermChanged = "term.changed",
        TermEventRecorded = "term.event_recorded",
        TermEventWithdrawn = "term.event_withdrawn",
        TermHandedOver = "term.handed_over",
        /// A password reset link was created.
        ResetMade = "account.reset_made",
        PasswordReset = "account.password_reset",
        PasswordChanged = "account.password_changed",
        /// An account's owner changed the name that colleagues see.
        NameChanged = "account.name_changed",
        /// An account's owner changed or removed the phone number.
        PhoneChanged = "account.phone_changed",
        /// A refresh token was used a second time, so its session was ended.
        TokenReused = "session.token_reused",
        /// An account was locked for a while after failed sign-ins.
        SignInLocked = "account.sign_in_locked",
        NoticeBegun = "notice.begun",
        NoticeChanged = "notice.changed",
        NoticeDiscarded = "notice.discarded",
        NoticeFrozen = "notice.frozen",
        /// Somebody recorded that a notice was posted or is no longer there.
        NoticePosted = "notice.posted",
        /// Somebody looked at the photo of a notice board.
        LookedAtPosting = "looked.posting",
        /// Somebody saved a list as a spreadsheet.
        ListExported = "list.exported",
        /// Somebody searched by name in a list that shows only masked names.
        LookedForName = "looked.for_name",
        /// A member of the staff sent a test message.
        MessageTried = "message.tried",
        /// A roll file was uploaded.
        ImportBegun = "roll.import_begun",
        /// The column mapping of an import was corrected.
        ImportMapped = "roll.import_mapped",
        /// A saved word replacement for roll imports was deleted.
        WordForgotten = "roll.word_forgotten",
        /// A decision was made about a row of an import.
        RowDecided = "roll.row_decided",
        /// A decision about a row was undone.
        RowUndone = "roll.row_undone",
        /// Many rows of an import were decided together.
        RowsDecided = "roll.rows_decided",
        /// Decisions about many rows were undone together.
        RowsUndone = "roll.rows_undone",
        ImportDiscarded = "roll.import_discarded",
        /// An import was saved as a new roll version, or was found to be identical to the newest version.
        RollTaken = "roll.taken",
        /// A decision was made about two voters that share right holders.
        OverlapDecided = "roll.overlap_decided",
        /// Somebody looked at a row of an import.
        LookedAtRow = "looked.roll_row",
        /// Somebody downloaded the workbook of questions about an import's rows. It contains the owners' names.
        LookedAtRows = "looked.roll_rows",
        /// Somebody viewed an import's data with the owners' names unmasked.
        LookedAtRollNames = "looked.roll_names",
        /// Somebody looked at a unit's owners or their contact data.
        LookedAtUnit = "looked.roll_unit",
        /// A version of the roll was made by amending the previous one.
        RollAmended = "roll.amended",
        /// An older version of the roll was restored as the current one.
        RollRestored = "roll.restored",
        /// A teller or canvasser confirmed a voter's identity.
        VoterAttested = "voting.voter_attested",
        /// A real-name service reported the identity of the person in a voting session.
        VoterIdentified = "voting.voter_identified",
        /// A ballot was voided by a formal decision.
        BallotVoided = "voting.ballot_voided",
        /// Somebody submitted a claim to be registered as an owner.
        ClaimMade = "claim.made",
        /// A claimant withdrew a claim.
        ClaimWithdrawn = "claim.withdrawn",
        ClaimConfirmed = "claim.confirmed",
        ClaimRejected = "claim.rejected",
        /// Somebody nominated themselves or another person.
        NominationMade = "nomination.made",
        /// A nominee accepted the nomination or changed the form, or a photo was added.
        NominationChanged = "nomination.changed",
        /// A member of the staff checked a nominee's identity document.
        NomineeIdentified = "nomination.identified",
        NominationReviewed = "nomination.reviewed",
        /// The reviews of a nomination were discarded.
        NominationReopened = "nomination.reopened",
        NominationWithdrawn = "nomination.withdrawn",
        /// A random draw for the order of candidates was announced.
        DrawAnnounced = "candidates.draw_announced",
        /// The seed of a random draw was entered.
        DrawSeeded = "candidates.draw_seeded",
        LookedAtNomination = "looked.nomination",
        /// Somebody got the list of nominations with the nominees' names.
        LookedAtNominees = "looked.nominees",
        /// Somebody looked at a claim's personal data or documents.
        LookedAtClaim = "looked.claim",
        /// Somebody looked at a staff member's contact data.
        LookedAtContact = "looked.staff_contact",
        PollBegun = "poll.begun",
        /// A poll's questions were changed.
        PollChanged = "poll.changed",
        PollContactSet = "poll.contact_set",
        /// The rule overrides of a poll were set.
        RulesChosen = "poll.rules_chosen",
        /// A teller or canvasser was appointed for a poll.
        PollStaffNamed = "poll.staff_named",
        /// A teller or canvasser of a poll was dismissed.
        PollStaffDismissed = "poll.staff_dismissed",
        /// A poll moved to another state, forward or back.
        PollMoved = "poll.moved",
        /// The trustees of a poll were appointed, and each got a link.
        TrusteesNamed = "trustees.named",
        /// A trustee got a new link.
        TrusteeLinked = "trustees.linked",
        /// A trustee's program submitted a message.
        TrusteeMessage = "trustees.message",
        /// The trustees finished generating a poll's key.
        TrusteesComplete = "trustees.complete",
        VotersFrozen = "voters.frozen",
        /// The voter list was exported for the authority that generates the credentials.
        VotersExported = "voters.exported",
        /// The public credentials from the credential authority were imported.
        PointsImported = "voters.points_imported",
        /// A voter got a replacement slip.
        SlipReissued = "slips.reissued",
        /// A replacement slip was sent to a voter by SMS.
        SlipSent = "slips.sent",
        /// The credential of a slip sent by SMS was handed out to somebody who entered the correct code.
        CredentialReleased = "slips.credential_released",
        /// A voter's slip was voided and not replaced.
        SlipVoided = "slips.voided",
        SlipDelivered = "slips.delivered",
        /// A record of a slip's delivery was marked as wrong.
        SlipDeliveryTakenBack = "slips.delivery_taken_back",
        /// A home visit was recorded.
        DoorVisited = "slips.door_visited",
        /// A visit was marked as wrong.
        VisitTakenBack = "slips.visit_taken_back",
        /// The rule that says which deliveries need a photo was set.
        PhotoRuleSet = "slips.photo_rule_set",
        /// Somebody looked at recipients, signatures or photos of deliveries.
        LookedAtDeliveries = "looked.deliveries",
        /// The voters of a stair were reminded by SMS.
        StairReminded = "slips.stair_reminded",
        /// A request for a paper ballot or a new slip was marked as done.
        RequestDone = "slips.request_done",
        /// Slips that do not contain credentials were exported for printing.
        SlipsPrinted = "slips.printed",
        /// Slips that contain service-generated credentials were exported for printing.
        LookedAtCredentials = "looked.credentials",
        /// The opening (`opening.json`) was prepared. It records everything that must be fixed before the voting.
        OpeningPrepared = "opening.prepared",
        /// The count was started after the count sheet of the paper ballots was logged.
        CountBegun = "count.begun",
        /// The encrypted sums by people and by area were computed.
        CountTallied = "count.tallied",
        /// A trustee signed the closing statement.
        ClosingSigned = "count.signed",
        /// A trustee submitted decryption shares for the sums by people and by area.
        ShareGiven = "count.shared",
        /// The sums by people and by area were decrypted, and the certificate was signed.
        Counted = "count.counted",
        /// Paper ballots were printed.
        PapersPrinted = "papers.printed",
        /// Ballot forms with the questions were printed for the voters who were issued a paper ballot.
        PaperFormsPrinted = "papers.forms_printed",
        /// Paper ballots were assigned to voters by their serials.
        PapersIssued = "papers.issued",
        /// A paper ballot was handed to its voter.
        PaperHandedOver = "papers.handed_over",
        PaperReturned = "papers.returned",
        /// A teller entered a count of the paper ballots.
        PapersTallied = "papers.tallied",
        /// A scan of the count sheet with two tellers' handwritten signatures was uploaded.
        PaperSheetScanned = "papers.sheet_scanned",
        /// The count sheet of the paper ballots was sealed and logged.
        PaperSheetSealed = "papers.sheet_sealed",
        /// The count of the paper ballots was restarted after two tellers had agreed on it.
        PapersBegunAnew = "papers.begun_anew",
        ListDrafted = "list.drafted",
        ListChanged = "list.changed",
        ListDiscarded = "list.discarded",
        ListPublished = "list.published",
        ListClosed = "list.closed",
        ListSharesSaved = "list.shares_saved",
        ListCancelled = "list.cancelled",
        /// A signed sheet or a mandate was uploaded to a named list.
        ListScanned = "list.scanned",
        /// The staff entered a line for an owner.
        LineEntered = "list.line_entered",
        CommentAnswered = "list.comment_answered",
        /// Somebody read the names, signatures or comments of a named list.
        LookedAtLines = "looked.list_lines",
        /// The mandate of a proxy, guardian or helper was recorded.
        MandateRecorded = "mandate.recorded",
        /// The mandate of a proxy, guardian or helper was withdrawn.
        MandateWithdrawn = "mandate.withdrawn",
        /// The form for recording envelopes during a network outage was prepared.
        OfflinePrepared = "papers.offline_prepared",
        /// An envelope was first recorded offline and later entered into the service.
        EnvelopeEntered = "papers.entered_afterwards",
        EnvelopeEntryDiscarded = "papers.entry_discarded",
        /// The opening of the ballot boxes was recorded.
        BoxesOpened = "papers.boxes_opened",
        /// Paper ballots were issued for use with ballot boxes, which are emptied after the voting.
        BoxesInUse = "papers.boxes_in_use",
        /// Somebody confirmed the time at which a ballot box was sealed.
        BoxSealConfirmed = "papers.box_seal_confirmed",
        MeetingDrafted = "meeting.drafted",
        MeetingDiscarded = "meeting.discarded",
        MeetingCalled = "meeting.called",
        MeetingCancelled = "meeting.cancelled",
        MeetingRecorded = "meeting.recorded",
        MeetingPosted = "meeting.posted",
        DutyTicked = "duty.ticked",
        DutyUnticked = "duty.unticked",
        AnnexUploaded = "annex.uploaded",
        BoardPosted = "board.posted",
        BoardTakenDown = "board.taken_down",
        DocumentAdded = "document.added",
        DocumentRemoved = "document.removed",
        LookedAtDocument = "document.looked",
        /// The meeting minutes were written.
        MinutesWritten = "filing.minutes_written",
        /// A communication with the government office was recorded.
        DealingRecorded = "filing.dealing_recorded",
        /// The record of a communication with the government office was deleted.
        DealingRemoved = "filing.dealing_removed",
        /// The filing bundle was downloaded.
        FilingExported = "filing.exported",
        /// A candidate was removed after the announcement.
        CandidateStruck = "candidates.struck",
        /// Somebody looked at the scan of the count sheet.
        LookedAtPaperSheet = "looked.paper_sheet",
        /// A member of the public raised an issue or objected to a named list.
        IssueRaised = "issue.raised",
        /// An issue got its summary, responsible party and day, or one of them was changed.
        IssueAssigned = "issue.assigned",
        IssueAnswered = "issue.answered",
        IssueReplyTakenDown = "issue.reply_taken_down",
        /// An issue led to a meeting, a named list or a poll.
        IssueLinked = "issue.linked",
        /// Somebody looked at an issue's text, raiser or photos.
        LookedAtIssue = "looked.issue",
        /// A member of the public raised an objection.
        ObjectionRaised = "objection.raised",
        ObjectionAnswered = "objection.answered",
        /// Somebody looked at an objection's text and its author.
        LookedAtObjection = "looked.objection",
    }
}

/// Hashes all fields of an entry except its own digest. Each field is prefixed with its length, so that different entries never
/// produce the same input.
fn entry_digest(entry: &Entry) -> String {
    let mut text = String::from("yepiao/audit/v1");
    let (seq, at) = (entry.seq.to_string(), entry.at.to_string());
    let account = entry.account_id.as_deref().unwrap_or("");
    for part in [&entry.chain, &seq, &at, account, &entry.action, &entry.object, &entry.details, &entry.previous] {
        text.push_str(&format!("|{}:{part}", part.len()));
    }
    hex::encode(digest(&SHA256, text.as_bytes()))
}

/// Appends an entry to a chain. Allocating its sequence number locks the chain until this transaction ends, so entries are
/// written one after another.
pub(crate) fn record(
    ctx: &mut Context<'_>,
    chain: &str,
    account: Option<&str>,
    action: Action,
    object: &str,
    details: &[(&str, Value)],
) -> Result<()> {
    let (seq, previous) =
        audit::reserve_next_number(ctx.conn, chain)?.ok_or(Fault::Impossible("a community without an audit chain"))?;
    let details: Map<String, Value> = details.iter().map(|(name, value)| ((*name).to_owned(), value.clone())).collect();
    let mut entry = Entry {
        chain: chain.to_owned(),
        seq,
        at: ctx.now,
        account_id: account.map(str::to_owned),
        action: action.as_str().to_owned(),
        object: object.to_owned(),
        details: Value::Object(details).to_string(),
        previous,
        digest: String::new(),
    };
    entry.digest = entry_digest(&entry);
    Ok(audit::add(ctx.conn, &entry)?)
}

/// Appends an entry to the chain of the caller's community.
pub(crate) fn record_in_community(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    action: Action,
    object: &str,
    details: &[(&str, Value)],
) -> Result<()> {
    record(ctx, access.community(), Some(&access.caller().account), action, object, details)
}

/// Returns the entries of the caller's community, starting at entry number `from`.
pub(crate) fn page(ctx: &mut Context<'_>, access: &CommunityAccess, from: i64, limit: i64) -> Result<Vec<Entry>> {
    Ok(audit::page(ctx.conn, access.community(), from, limit)?)
}

/// The result of checking one chain.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct ChainStatus {
    /// A community's id, or `service`.
    pub(crate) id: String,
    /// The number of intact entries, counted from the start of the chain.
    pub(crate) valid_entry_count: i64,
    /// Digest of the last intact entry; empty if there is none.
    pub(crate) head_digest: String,
    /// What is wrong with the first invalid entry, if there is one.
    pub(crate) fault: Option<&'static str>,
}

/// Checks every entry of every chain. It reads from one snapshot, so the service can keep writing in the meantime.
pub(crate) fn verify(conn: &mut Connection) -> Result<Vec<ChainStatus>, StoreError> {
    store::read(conn, verify_chains)
}

/// Identifies a database and all its copies by the digest of the first entry, which invited the first operator.
pub(crate) fn database_id(conn: &mut Connection) -> Result<Option<String>, StoreError> {
    Ok(audit::page(conn, SERVICE_CHAIN, 0, 1)?.pop().map(|entry| entry.digest))
}

pub(super) fn verify_chains(conn: &mut Connection) -> Result<Vec<ChainStatus>, StoreError> {
    let mut chain_statuses = Vec::new();
    for (id, next_seq, head) in audit::chains(conn)? {
        let mut chain = ChainStatus { id, valid_entry_count: 0, head_digest: String::new(), fault: None };
        'chain: loop {
            let page = audit::page(conn, &chain.id, chain.valid_entry_count, 500)?;
            if page.is_empty() {
                break;
            }
            for entry in page {
                chain.fault = if entry.seq != chain.valid_entry_count {
                    Some("an entry is missing")
                } else if entry.previous != chain.head_digest {
                    Some("it does not follow from the one before")
                } else if entry_digest(&entry) != entry.digest {
                    Some("it was changed")
                } else {
                    None
                };
                if chain.fault.is_some() {
                    break 'chain;
                }
                chain.head_digest = entry.digest;
                chain.valid_entry_count = chain.valid_entry_count.saturating_add(1);
            }
        }
        if chain.fault.is_none() && (chain.valid_entry_count != next_seq || chain.head_digest != head) {
            chain.fault = Some("entries are missing at the end");
        }
        chain_statuses.push(chain);
    }
    Ok(chain_statuses)
}
