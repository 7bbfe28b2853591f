//! The kinds of tasks.

use yepiao_assembly::duties::Duty;

use crate::upkeep::tasks::BacklogKind;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TaskKind {
    Duty(Duty),
    Backlog(BacklogKind),
    Todo(Todo),
}

/// A task that is neither a legal duty nor a backlog.
#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Todo {
    BeginForPetition,
    WriteNotice,
    PostNotice,
    FinishQuestions,
    CheckRoll,
    FindCandidates,
    CandidateInDoubt,
    CheckForms,
    AddSeats,
    CorrectCall,
    PublishRoll,
    OpenNomination,
    PublishCandidates,
    Announce,
    NameTeam,
    AddCanvassers,
    ConfirmColleague,
    AskForConfirmation,
    NameTrustees,
    LockVoters,
    MakeKeys,
    MakeOwnKey,
    UseOwnKey,
    MakeCredentials,
    LockOpening,
    CancelLapsed,
    CountLapsed,
    PostCancellation,
    PostDelay,
    ElectAgain,
    DecideOpening,
    NameTellers,
    PrintPapers,
    SealBoxes,
    EnterTicks,
    RemindVoters,
    ExtendVoting,
    FinishCount,
    JobFailed,
    ProposeRuling,
    ConfirmRuling,
    RecountPapers,
    ChangeCounters,
    ReviewRejections,
    MakeFinal,
    UploadOfficers,
    UploadBoxPhotos,
    RecordAnswer,
    CorrectFiling,
    RecordFiling,
    InviteDirector,
    InviteMembers,
    ChooseDeputy,
    MemberInDoubt,
    RecordSale,
    ReinstateMember,
    SettleTie,
    DrawAlternates,
    CorrectTerm,
    TermEnded,
    InviteCaretaker,
    CorrectAccounts,
    CheckPlace,
    Rehearsal,
    ListEnding,
    ListEnded,
}

impl TaskKind {
    /// Returns the kind's name in the API, which is also the prefix of its task keys.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Duty(duty) => duty.as_str(),
            Self::Backlog(kind) => kind.as_str(),
            Self::Todo(todo) => todo.into(),
        }
    }
}
