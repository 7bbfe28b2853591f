//! Everything public in the library of a release, by its path of then. This file was generated from it
//! (`tests/released/README.md`) and is never edited: where it does not compile, a program written against the release does not either.
//! Keep the old name beside the new one, with the old signature, fields and variants (`src/election.rs`).

use yepiao::{api, assembly, crypto, election};

/// Traits that a type has.
macro_rules! implements {
    ($type:ty: $($traits:tt)+) => {
        const _: fn() = || {
            fn is<T: $($traits)+>() {}
            is::<$type>();
        };
    };
}

mod in_library {
    use yepiao::{api as _, assembly as _, cli as _, crypto as _, election as _};
}

mod in_api {
    use super::*;
    use yepiao::api::{Keys, Rates, Running, Service, Settings, Sms, SmsTemplates, StartFault, Time, Way, check_identity, openapi};
    fn _0(v: &Keys) { match v { Keys::Text(a0) => { let _: &zeroize::Zeroizing<String> = a0; }, Keys::Demo => {} } }
    implements!(Keys: Send + Sync + std::fmt::Debug);
    fn _1(address: u32, attempts: u32, account: u32) -> Rates { Rates { address, attempts, account } }
    implements!(Rates: Clone + Copy + Default + Send + Sync + std::fmt::Debug);
    const _: fn(&Running) -> std::net::SocketAddr = Running::address;
    const _: fn(Running) -> Result<(), StartFault> = Running::wait;
    const _: fn(Running) -> Result<(), StartFault> = Running::stop;
    implements!(Running: Send + Sync + std::fmt::Debug);
    const _: fn(Settings) -> Result<Service, StartFault> = Service::open;
    const _: fn(Service, &str) -> Result<Running, StartFault> = Service::start;
    const _: fn(Service, SmsTemplates) -> Service = Service::with_sms_templates;
    const _: fn(Service, u64) -> Service = Service::with_cache_bytes;
    const _: fn(&Service) -> Result<zeroize::Zeroizing<String>, StartFault> = Service::invite_operator;
    const _: fn(&Service, &str, &str) -> Result<zeroize::Zeroizing<String>, StartFault> = Service::invite_into;
    const _: fn(&Service, &str) -> Result<zeroize::Zeroizing<String>, StartFault> = Service::reset_password;
    const _: fn(&Service) -> Result<u64, StartFault> = Service::reseal;
    const _: fn(&Service, &[Vec<u8>]) -> Result<usize, StartFault> = Service::resume;
    implements!(Service: Send + Sync + std::fmt::Debug);
    fn _2(database: String, connections: u32, public_url: String, keys: Keys, time: Time, holidays: Option<election::rules::HolidayTable>, proxies: u8, rates: Rates, sms: Sms, identity_url: Option<String>, workers: usize, signals: bool) -> Settings { Settings { database, connections, public_url, keys, time, holidays, proxies, rates, sms, identity_url, workers, signals } }
    implements!(Settings: Send + Sync + std::fmt::Debug);
    fn _3(url: Option<String>, signature: String) -> Sms { Sms { url, signature } }
    const _: fn(&Sms, &str) -> Vec<(&'static str, String, [&'static str; 2])> = Sms::reviewed_templates;
    const _: fn(&Sms, &str) -> Vec<(&'static str, String)> = Sms::templates;
    const _: fn(&Sms, &Keys, &str) -> Result<Way, StartFault> = Sms::check;
    implements!(Sms: Clone + Default + Send + Sync + std::fmt::Debug);
    fn _4(v: &SmsTemplates) { match v { SmsTemplates::First => {}, SmsTemplates::Second => {} } }
    implements!(SmsTemplates: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _5(v: &StartFault) { match v { StartFault::Secrets(a0) => { let _: &String = a0; }, StartFault::TestClock => {}, StartFault::PublicUrl => {}, StartFault::Sms(a0) => { let _: &String = a0; }, StartFault::Identity(a0) => { let _: &String = a0; }, StartFault::Database(a0) => { let _: &String = a0; }, StartFault::Listen(a0) => { let _: &std::io::Error = a0; }, StartFault::Machine(a0) => { let _: &String = a0; }, StartFault::Refused(a0) => { let _: &String = a0; } } }
    implements!(StartFault: Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _6(v: &Time) { match v { Time::Machine => {}, Time::Movable(a0) => { let _: &i64 = a0; }, Time::Demo(a0) => { let _: &std::path::PathBuf = a0; } } }
    implements!(Time: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _7(v: &Way) { match v { Way::Webhook => {}, Way::Outbox => {}, Way::Nowhere => {} } }
    implements!(Way: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(Option<&str>, &Keys) -> Result<bool, StartFault> = check_identity;
    const _: fn() -> Result<String, String> = openapi;
}

mod in_assembly {
    use yepiao::assembly::{course as _, message as _, nomination as _, notice as _, role as _, roll_import as _, search as _};
}

mod in_assembly_course {
    use super::*;
    use yepiao::assembly::course::{Act, Action, Actor, Announcement, CheckedPackage, Course, CourseRefusal, Late, LegalPeriod, NoticeRecord, NoticeRecords, Objections, Obstacle, OpeningSummary, Outlook, Override, PeriodDates, PeriodEvidence, Phase, Publication, VotingExtension};
    fn _8(by: Actor, at: i64, action: Action, override_reason: Option<String>) -> Act { Act { by, at, action, override_reason } }
    implements!(Act: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _9(v: &Action) { match v { Action::PublishRoll { roll, waiting_rows } => { let _: &crypto::hash::Digest = roll; let _: &u32 = waiting_rows; }, Action::OpenNomination { objections } => { let _: &Objections = objections; }, Action::PublishCandidates { candidates, count, undecided } => { let _: &crypto::hash::Digest = candidates; let _: &u32 = count; let _: &u32 = undecided; }, Action::Announce { package, frozen_roll, objections, opens, closes } => { let _: &CheckedPackage = package; let _: &Option<crypto::hash::Digest> = frozen_roll; let _: &Objections = objections; let _: &i64 = opens; let _: &i64 = closes; }, Action::Open { opening, notice_since } => { let _: &Option<OpeningSummary> = opening; let _: &Option<i64> = notice_since; }, Action::Extend { until } => { let _: &i64 = until; }, Action::Close => {}, Action::Count { sheet_logged, audit_passed, certificate } => { let _: &bool = sheet_logged; let _: &bool = audit_passed; let _: &crypto::hash::Digest = certificate; }, Action::PublishResult { certificate } => { let _: &crypto::hash::Digest = certificate; }, Action::MakeFinal { objections } => { let _: &Objections = objections; }, Action::File => {}, Action::GoBack { to, reason } => { let _: &Phase = to; let _: &String = reason; }, Action::Cancel { reason } => { let _: &String = reason; } } }
    const _: fn(&Action) -> &'static str = Action::word;
    const _: for<'r> fn(&'r Action) -> Option<&'r str> = Action::reason;
    implements!(Action: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _10(v: &Actor) { match v { Actor::Person(a0) => { let _: &assembly::role::Role = a0; }, Actor::Schedule => {} } }
    implements!(Actor: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _11(package: crypto::hash::Digest, at: i64, opens: i64, closes: i64) -> Announcement { Announcement { package, at, opens, closes } }
    implements!(Announcement: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(&election::package::Package, &election::rules::RuleSet) -> Result<CheckedPackage, election::package::PackageFault> = CheckedPackage::of;
    const _: fn(&election::package::Agenda, &election::rules::RuleSet) -> Result<CheckedPackage, election::package::AgendaFault> = CheckedPackage::from_agenda;
    implements!(CheckedPackage: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(&Course, (Actor, i64), Option<i64>, &str, &election::rules::RuleSet) -> Result<Course, CourseRefusal> = Course::excuse_notice;
    const _: fn(&Course, &Act, &PeriodEvidence, &election::rules::RuleSet) -> Result<Vec<Override>, CourseRefusal> = Course::short_periods;
    const _: fn(&Course, &Act, &election::rules::RuleSet) -> Outlook = Course::outlook;
    const _: fn(&Course, &Act, &NoticeRecords, &election::rules::RuleSet) -> Outlook = Course::outlook_with;
    const _: fn(&Course, &election::rules::RuleSet) -> Vec<PeriodDates> = Course::timetable;
    const _: fn(&Course, &NoticeRecords, &election::rules::RuleSet) -> Vec<PeriodDates> = Course::timetable_with;
    const _: fn(i64) -> Course = Course::draft;
    const _: fn(&Course, &Act, &election::rules::RuleSet) -> Result<Course, CourseRefusal> = Course::apply;
    const _: fn(&Course, &Act, &PeriodEvidence, &election::rules::RuleSet) -> Result<Course, CourseRefusal> = Course::apply_with;
    const _: fn(&Course) -> Phase = Course::phase;
    const _: fn(&Course) -> u32 = Course::version;
    const _: fn(&Course) -> Option<crypto::hash::Digest> = Course::rules;
    const _: fn(Course, crypto::hash::Digest) -> Course = Course::with_corrected_roll;
    const _: fn(&Course) -> Option<Publication> = Course::roll;
    const _: fn(&Course) -> Option<Publication> = Course::candidates;
    const _: fn(&Course) -> Option<Announcement> = Course::announced;
    const _: fn(&Course) -> Option<crypto::hash::Digest> = Course::opening;
    const _: fn(&Course) -> Option<VotingExtension> = Course::extended;
    const _: fn(&Course) -> Option<i64> = Course::ends;
    const _: fn(&Course) -> Option<i64> = Course::latest_end;
    const _: fn(&Course) -> Option<Publication> = Course::result;
    const _: for<'r> fn(&'r Course) -> &'r [Override] = Course::overrides;
    const _: for<'r> fn(&'r Course) -> &'r [Late] = Course::late;
    const _: for<'r> fn(&'r Course) -> Option<&'r str> = Course::cancelled;
    implements!(Course: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _12(v: &CourseRefusal) { match v { CourseRefusal::WrongRole => {}, CourseRefusal::ClockWentBack => {}, CourseRefusal::OtherRules => {}, CourseRefusal::WrongPhase(a0) => { let _: &Phase = a0; }, CourseRefusal::RowsWaiting(a0) => { let _: &u32 = a0; }, CourseRefusal::SameAsPublished => {}, CourseRefusal::ObjectionsUnanswered(a0) => { let _: &u32 = a0; }, CourseRefusal::NoCandidates => {}, CourseRefusal::NominationsUndecided(a0) => { let _: &u32 = a0; }, CourseRefusal::RollNotFrozen => {}, CourseRefusal::RollDiffers => {}, CourseRefusal::CandidatesDiffer => {}, CourseRefusal::NotNominated => {}, CourseRefusal::NoElection => {}, CourseRefusal::PeriodRuns { period, last_day } => { let _: &LegalPeriod = period; let _: &jiff::civil::Date = last_day; }, CourseRefusal::VoteWindow { min, max } => { let _: &u16 = min; let _: &u16 = max; }, CourseRefusal::EndsBeforeBeginning => {}, CourseRefusal::TooEarly => {}, CourseRefusal::TooLate => {}, CourseRefusal::NoOpening => {}, CourseRefusal::OpeningDiffers(a0) => { let _: &&'static str = a0; }, CourseRefusal::NoticeNotPosted => {}, CourseRefusal::NoExtension => {}, CourseRefusal::ExtendedBefore => {}, CourseRefusal::ExtensionTooLong => {}, CourseRefusal::SheetMissing => {}, CourseRefusal::AuditFailed => {}, CourseRefusal::CertificateDiffers => {}, CourseRefusal::NotEarlier => {}, CourseRefusal::ReasonMissing => {}, CourseRefusal::Reason(a0) => { let _: &election::text::TextFault = a0; }, CourseRefusal::Calendar(a0) => { let _: &election::rules::CalendarFault = a0; } } }
    const _: fn(&CourseRefusal) -> bool = CourseRefusal::is_about_a_period;
    const _: fn(&CourseRefusal) -> &'static str = CourseRefusal::code;
    const _: fn(&CourseRefusal, election::outcome::Language) -> String = CourseRefusal::words;
    implements!(CourseRefusal: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _13(period: LegalPeriod, due: i64, at: i64) -> Late { Late { period, due, at } }
    implements!(Late: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _14(v: &LegalPeriod) { match v { LegalPeriod::Roll => {}, LegalPeriod::Candidates => {}, LegalPeriod::Notice => {}, LegalPeriod::VoteWindow => {}, LegalPeriod::ResultPublish => {}, LegalPeriod::ResultComment => {}, LegalPeriod::Filing => {} } }
    const _: fn(LegalPeriod) -> &'static str = LegalPeriod::word;
    const _: fn(LegalPeriod) -> [&'static str; 2] = LegalPeriod::names;
    const _: [LegalPeriod; 7] = LegalPeriod::ALL;
    implements!(LegalPeriod: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash + utoipa::PartialSchema + utoipa::ToSchema);
    fn _15(v: &NoticeRecord) { match v { NoticeRecord::HangsSince(a0) => { let _: &i64 = a0; }, NoticeRecord::Incomplete => {} } }
    implements!(NoticeRecord: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _16(unanswered: u32) -> Objections { Objections { unanswered } }
    implements!(Objections: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _17(refusal: CourseRefusal, until: Option<i64>, can_be_set_aside: bool) -> Obstacle { Obstacle { refusal, until, can_be_set_aside } }
    implements!(Obstacle: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(&election::log::opening::Opening) -> Result<OpeningSummary, election::json::JsonFault> = OpeningSummary::of;
    implements!(OpeningSummary: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _18(obstacles: Vec<Obstacle>, earliest: Option<Act>) -> Outlook { Outlook { obstacles, earliest } }
    implements!(Outlook: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _19(period: LegalPeriod, due: Option<i64>, at: i64, reason: String) -> Override { Override { period, due, at, reason } }
    implements!(Override: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _20(period: LegalPeriod, began: i64, ends: Result<(jiff::civil::Date, i64), election::rules::CalendarFault>) -> PeriodDates { PeriodDates { period, began, ends } }
    implements!(PeriodDates: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _21(notices: NoticeRecords, reasons: std::collections::BTreeMap<LegalPeriod, String>) -> PeriodEvidence { PeriodEvidence { notices, reasons } }
    implements!(PeriodEvidence: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _22(v: &Phase) { match v { Phase::Draft => {}, Phase::RollPublished => {}, Phase::Nominating => {}, Phase::CandidatesPublished => {}, Phase::Announced => {}, Phase::Open => {}, Phase::Closed => {}, Phase::Counted => {}, Phase::Published => {}, Phase::Final => {}, Phase::Filed => {}, Phase::Cancelled => {} } }
    const _: [Phase; 12] = Phase::ALL;
    const _: fn(Phase) -> Option<election::log::leaf::State> = Phase::logged;
    const _: fn(Phase) -> &'static str = Phase::word;
    const _: fn(Phase) -> [&'static str; 2] = Phase::names;
    implements!(Phase: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash + utoipa::PartialSchema + utoipa::ToSchema);
    fn _23(digest: crypto::hash::Digest, at: i64) -> Publication { Publication { digest, at } }
    implements!(Publication: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _24(at: i64, until: i64) -> VotingExtension { VotingExtension { at, until } }
    implements!(VotingExtension: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
}

mod in_assembly_message {
    use yepiao::assembly::message::{delivery as _, kind as _, phone as _, quiet as _, template as _, text as _, turn as _};
}

mod in_assembly_message_delivery {
    use yepiao::assembly::message::delivery::{ATTEMPTS, Delivery, Event, Failure, pause};
    const _: u32 = ATTEMPTS;
    fn _25(v: &Delivery) { match v { Delivery::Waiting { failed, at } => { let _: &u32 = failed; let _: &i64 = at; }, Delivery::Sending { failed, since } => { let _: &u32 = failed; let _: &i64 = since; }, Delivery::Accepted { at } => { let _: &i64 = at; }, Delivery::Delivered { at } => { let _: &i64 = at; }, Delivery::Failed { at, because } => { let _: &i64 = at; let _: &Failure = because; } } }
    const _: fn(i64) -> Delivery = Delivery::new;
    const _: fn(Delivery, i64) -> bool = Delivery::is_due;
    const _: fn(Delivery) -> bool = Delivery::is_over;
    const _: fn(Delivery, Event, i64, Option<i64>) -> Delivery = Delivery::after;
    const _: fn(Delivery, i64, Option<i64>) -> Delivery = Delivery::at_work;
    const _: fn(Delivery, i64) -> Delivery = Delivery::not_before;
    implements!(Delivery: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _26(v: &Event) { match v { Event::Send => {}, Event::Taken => {}, Event::Refused => {}, Event::Unreachable => {}, Event::Arrived => {}, Event::NotArrived => {} } }
    implements!(Event: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _27(v: &Failure) { match v { Failure::Refused => {}, Failure::Undeliverable => {}, Failure::Attempts => {}, Failure::Expired => {} } }
    implements!(Failure: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + utoipa::PartialSchema + utoipa::ToSchema);
    const _: fn(u32) -> i64 = pause;
}

mod in_assembly_message_kind {
    use super::*;
    use yepiao::assembly::message::kind::{Kind};
    fn _28(v: &Kind) { match v { Kind::Code => {}, Kind::Trial => {}, Kind::BallotReceived => {}, Kind::SlipSent => {}, Kind::SlipVoided => {}, Kind::BallotVoided => {}, Kind::PaperReceived => {} } }
    const _: [Kind; 7] = Kind::ALL;
    const _: fn(Kind) -> &'static str = Kind::word;
    const _: fn(&str) -> Option<Kind> = Kind::of;
    const _: fn(Kind) -> assembly::message::quiet::Purpose = Kind::purpose;
    const _: fn(Kind, &str, &str) -> Result<assembly::message::template::Template, assembly::message::template::TemplateFault> = Kind::template;
    const _: fn(Kind, &str, &str) -> String = Kind::words;
    implements!(Kind: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug);
}

mod in_assembly_message_phone {
    use yepiao::assembly::message::phone::{takes_sms};
    const _: fn(&str) -> bool = takes_sms;
}

mod in_assembly_message_quiet {
    use yepiao::assembly::message::quiet::{Purpose, send_at};
    fn _29(v: &Purpose) { match v { Purpose::Asked => {}, Purpose::Notice => {} } }
    implements!(Purpose: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(Purpose, i64, i32) -> i64 = send_at;
}

mod in_assembly_message_template {
    use super::*;
    use yepiao::assembly::message::template::{Rendered, Template, TemplateFault};
    const _: for<'r> fn(&'r Rendered) -> &'r str = Rendered::text;
    const _: fn(&Rendered) -> usize = Rendered::segments;
    implements!(Rendered: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(&str) -> Result<Template, TemplateFault> = Template::parse;
    const _: for<'r> fn(&'r Template) -> Vec<&'r str> = Template::variables;
    const _: fn(&Template, &std::collections::BTreeMap<String, zeroize::Zeroizing<String>>) -> Result<Rendered, TemplateFault> = Template::render;
    implements!(Template: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _30(v: &TemplateFault) { match v { TemplateFault::Signature => {}, TemplateFault::Braces => {}, TemplateFault::Text(a0) => { let _: &election::text::TextFault = a0; }, TemplateFault::Selling(a0) => { let _: &&'static str = a0; }, TemplateFault::Steering(a0) => { let _: &&'static str = a0; }, TemplateFault::TooLong(a0) => { let _: &usize = a0; }, TemplateFault::Variable(a0) => { let _: &String = a0; }, TemplateFault::Value(a0) => { let _: &String = a0; } } }
    const _: fn(&TemplateFault) -> &'static str = TemplateFault::code;
    implements!(TemplateFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
}

mod in_assembly_message_text {
    use super::*;
    use yepiao::assembly::message::text::{Category, Text, Values};
    fn _31(v: &Category) { match v { Category::Code => {}, Category::Notice => {}, Category::Values => {}, Category::Link => {} } }
    const _: fn(Category) -> [&'static str; 2] = Category::rule;
    implements!(Category: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _32(v: &Text) -> &&'static str { &v.name }
    fn _33(v: &Text) -> &Category { &v.category }
    const _: Text = Text::REMINDER;
    const _: [Text; 10] = Text::ALL;
    const _: fn(assembly::message::kind::Kind, &Values) -> Option<(Text, Values)> = Text::of;
    const _: fn(Text, &str, &str) -> Result<assembly::message::template::Template, assembly::message::template::TemplateFault> = Text::template;
    const _: fn(Text, &str, &str) -> String = Text::words;
    implements!(Text: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
}

mod in_assembly_message_turn {
    use yepiao::assembly::message::turn::{KEPT, next_turn};
    const _: usize = KEPT;
    const _: fn(&[i64], i64) -> i64 = next_turn;
}

mod in_assembly_nomination {
    use super::*;
    use yepiao::assembly::nomination::{Birth, Circumstances, Form, Lack, Nomination, NominationRefusal, Origin, Sex, Standing, Statements, Withdrawal, conflict as _, order as _, review as _};
    fn _34(year: i16, month: i8) -> Birth { Birth { year, month } }
    const _: fn(Birth, jiff::civil::Date) -> i16 = Birth::age;
    const _: fn(Birth, jiff::civil::Date) -> &'static str = Birth::band;
    implements!(Birth: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _35<'a>(phase: assembly::course::Phase, today: jiff::civil::Date, on_roll: bool, offices: &'a [assembly::role::Role]) -> Circumstances<'a> { Circumstances { phase, today, on_roll, offices } }
    fn _36(name: String, sex: Sex, birth: Birth, political_status: Option<String>, education: Option<String>, occupation: Option<String>, unit: election::roll::UnitAddress, resume: String, plans: String, photo: Option<crypto::hash::Digest>, statements: Statements, pledged: bool, publishable: bool) -> Form { Form { name, sex, birth, political_status, education, occupation, unit, resume, plans, photo, statements, pledged, publishable } }
    const _: fn(&Form, jiff::civil::Date, bool) -> Vec<Lack> = Form::lacks;
    const _: fn(&Form, jiff::civil::Date) -> Option<election::package::Candidate> = Form::public;
    implements!(Form: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _37(v: &Lack) { match v { Lack::Text(a0, a1) => { let _: &&'static str = a0; let _: &election::text::TextFault = a1; }, Lack::Birth => {}, Lack::UnderAge => {}, Lack::NotOnRoll => {}, Lack::Statement(a0) => { let _: &&'static str = a0; }, Lack::Pledge => {}, Lack::Consent => {} } }
    const _: fn(&Lack) -> [String; 2] = Lack::words;
    const _: fn(&Lack) -> String = Lack::field;
    const _: fn(&Lack) -> &'static str = Lack::code;
    implements!(Lack: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(Origin, Vec<assembly::nomination::review::Person>, Form, Circumstances<'_>) -> Result<Nomination, NominationRefusal> = Nomination::new;
    const _: fn(&Nomination, Form, Circumstances<'_>) -> Result<Nomination, NominationRefusal> = Nomination::consent;
    const _: fn(&Nomination, Form, Circumstances<'_>) -> Result<Nomination, NominationRefusal> = Nomination::amend;
    const _: fn(&Nomination, assembly::nomination::review::Review, &[assembly::nomination::review::Person], assembly::course::Phase) -> Result<Nomination, NominationRefusal> = Nomination::review;
    const _: fn(&Nomination, assembly::course::Phase) -> Result<Nomination, NominationRefusal> = Nomination::reopen;
    const _: fn(&Nomination, i64, assembly::course::Phase) -> Result<Nomination, NominationRefusal> = Nomination::withdraw;
    const _: fn(&Nomination) -> Standing = Nomination::standing;
    const _: fn(&Nomination) -> bool = Nomination::is_undecided;
    const _: fn(&Nomination, jiff::civil::Date) -> Option<election::package::Candidate> = Nomination::candidate;
    const _: for<'r> fn(&'r Nomination) -> &'r Origin = Nomination::origin;
    const _: for<'r> fn(&'r Nomination) -> &'r Form = Nomination::form;
    const _: for<'r> fn(&'r Nomination) -> &'r [assembly::nomination::review::Review] = Nomination::reviews;
    const _: fn(&Nomination) -> Option<Withdrawal> = Nomination::withdrawn;
    implements!(Nomination: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _38(v: &NominationRefusal) { match v { NominationRefusal::Lacks(a0) => { let _: &Vec<Lack> = a0; }, NominationRefusal::Conflict(a0) => { let _: &assembly::nomination::conflict::Conflict = a0; }, NominationRefusal::Recommenders => {}, NominationRefusal::NoConsent => {}, NominationRefusal::Withdrawn => {}, NominationRefusal::WrongPhase(a0) => { let _: &assembly::course::Phase = a0; }, NominationRefusal::Review(a0) => { let _: &assembly::nomination::review::ReviewRefusal = a0; } } }
    const _: fn(&NominationRefusal) -> &'static str = NominationRefusal::code;
    implements!(NominationRefusal: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _39(v: &Origin) { match v { Origin::SelfNominated => {}, Origin::Owners { voters } => { let _: &Vec<u32> = voters; }, Origin::Body { name } => { let _: &String = name; } } }
    implements!(Origin: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _40(v: &Sex) { match v { Sex::Male => {}, Sex::Female => {} } }
    implements!(Sex: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _41(v: &Standing) { match v { Standing::AwaitsConsent => {}, Standing::InReview(a0) => { let _: &usize = a0; }, Standing::Accepted => {}, Standing::Rejected => {}, Standing::Withdrawn => {} } }
    implements!(Standing: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _42(serves_property_company: Option<bool>, owes_property_fee: Option<bool>, owes_maintenance_fund: Option<bool>, illegal_building: Option<bool>, dishonest_or_convicted: Option<bool>) -> Statements { Statements { serves_property_company, owes_property_fee, owes_maintenance_fund, illegal_building, dishonest_or_convicted } }
    const _: fn(&Statements) -> [(&'static str, Option<bool>); 5] = Statements::all;
    implements!(Statements: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _43(at: i64, stays_on_ballot: bool) -> Withdrawal { Withdrawal { at, stays_on_ballot } }
    implements!(Withdrawal: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
}

mod in_assembly_nomination_conflict {
    use super::*;
    use yepiao::assembly::nomination::conflict::{Conflict, Interests, may_hold, may_stand};
    fn _44(v: &Conflict) { match v { Conflict::CandidateTouchesBallots => {}, Conflict::PropertyStaffTouchesBallots => {}, Conflict::CandidateInGroup => {} } }
    const _: fn(Conflict) -> &'static str = Conflict::code;
    const _: fn(Conflict) -> [&'static str; 2] = Conflict::words;
    implements!(Conflict: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _45(stands: bool, property_staff: bool) -> Interests { Interests { stands, property_staff } }
    implements!(Interests: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(assembly::role::Role, Interests) -> Result<(), Conflict> = may_hold;
    const _: fn(&[assembly::role::Role]) -> Result<(), Conflict> = may_stand;
}

mod in_assembly_nomination_order {
    use yepiao::assembly::nomination::order::{Doubt, Group, Name, agrees, by_strokes, compound_surname, draw as _, propose_order};
    fn _46(v: &Doubt) { match v { Doubt::UnknownCharacter(a0) => { let _: &char = a0; }, Doubt::UnknownSequence(a0) => { let _: &char = a0; }, Doubt::SameStrokes(a0) => { let _: &char = a0; }, Doubt::SameName => {} } }
    implements!(Doubt: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _47(members: Vec<usize>, doubt: Option<Doubt>) -> Group { Group { members, doubt } }
    implements!(Group: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(&str, usize) -> Name = Name::new;
    implements!(Name: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(&[Group], &[usize]) -> bool = agrees;
    const _: fn(&[Name]) -> Vec<Group> = by_strokes;
    const _: fn(&str) -> usize = compound_surname;
    const _: fn(&[Name], &Group) -> Vec<usize> = propose_order;
}

mod in_assembly_nomination_order_draw {
    use super::*;
    use yepiao::assembly::nomination::order::draw::{DrawFault, draw, ticket};
    fn _48(v: &DrawFault) { match v { DrawFault::Seed(a0) => { let _: &election::text::TextFault = a0; }, DrawFault::Entrant { index, fault } => { let _: &usize = index; let _: &election::text::TextFault = fault; }, DrawFault::Same { index, first } => { let _: &usize = index; let _: &usize = first; } } }
    implements!(DrawFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&str, &[String]) -> Result<Vec<usize>, DrawFault> = draw;
    const _: fn(&str, &str) -> crypto::hash::Digest = ticket;
}

mod in_assembly_nomination_review {
    use super::*;
    use yepiao::assembly::nomination::review::{Person, Reason, Review, ReviewOutcome, ReviewRefusal, Verdict, outcome};
    fn _49(a0: String) -> Person { Person(a0) }
    implements!(Person: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash);
    fn _50(v: &Reason) { match v { Reason::NotAnOwner => {}, Reason::NoFullCapacity => {}, Reason::ServesPropertyCompany => {}, Reason::OwesPropertyFee => {}, Reason::OwesMaintenanceFund => {}, Reason::IllegalBuilding => {}, Reason::DishonestOrConvicted => {}, Reason::UntrueStatement => {}, Reason::ConflictOfOffice => {}, Reason::ObjectionUpheld => {}, Reason::LocalRule => {} } }
    const _: fn(Reason) -> [&'static str; 2] = Reason::words;
    implements!(Reason: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash + utoipa::PartialSchema + utoipa::ToSchema);
    fn _51(by: Person, role: assembly::role::Role, at: i64, verdict: Verdict, note: String) -> Review { Review { by, role, at, verdict, note } }
    implements!(Review: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _52(v: &ReviewOutcome) { match v { ReviewOutcome::Waiting(a0) => { let _: &usize = a0; }, ReviewOutcome::Accepted => {}, ReviewOutcome::Rejected => {} } }
    implements!(ReviewOutcome: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _53(v: &ReviewRefusal) { match v { ReviewRefusal::NotInGroup => {}, ReviewRefusal::Twice => {}, ReviewRefusal::Partial => {}, ReviewRefusal::Decided => {}, ReviewRefusal::Reasons => {}, ReviewRefusal::Note => {} } }
    const _: fn(ReviewRefusal) -> [&'static str; 2] = ReviewRefusal::words;
    const _: fn(ReviewRefusal) -> &'static str = ReviewRefusal::code;
    implements!(ReviewRefusal: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _54(v: &Verdict) { match v { Verdict::Accept => {}, Verdict::Reject(a0) => { let _: &Vec<Reason> = a0; } } }
    implements!(Verdict: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(&[Review]) -> ReviewOutcome = outcome;
}

mod in_assembly_notice {
    use super::*;
    use yepiao::assembly::notice::{Kind, Notice, NoticeFault, Part, PartText, Window, counting_words, draft as _, period as _, posting as _, silence_words};
    fn _55(v: &Kind) { match v { Kind::GroupFormed => {}, Kind::Roll => {}, Kind::DraftRules => {}, Kind::CandidateMethod => {}, Kind::CallForCandidates => {}, Kind::Candidates => {}, Kind::Meeting => {}, Kind::VotingOpens => {}, Kind::Reminder => {}, Kind::Extension => {}, Kind::Counting => {}, Kind::Result => {}, Kind::FirstCommitteeMeeting => {}, Kind::Filing => {}, Kind::Correction => {} } }
    const _: [Kind; 15] = Kind::ALL;
    const _: fn(assembly::course::Phase) -> &'static [Kind] = Kind::due;
    const _: fn(Kind) -> &'static str = Kind::word;
    const _: fn(Kind) -> [&'static str; 2] = Kind::names;
    const _: fn(Kind) -> Vec<Part> = Kind::parts;
    const _: fn(Kind) -> bool = Kind::names_digest;
    const _: fn(Kind) -> bool = Kind::is_about_voting;
    const _: fn(Kind) -> Option<assembly::course::LegalPeriod> = Kind::period;
    const _: fn(Kind) -> &'static str = Kind::legal_basis;
    implements!(Kind: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash + utoipa::PartialSchema + utoipa::ToSchema);
    fn _56(version: u32, poll: String, kind: Kind, window: Option<Window>, parts: Vec<PartText>, names: Vec<crypto::hash::Digest>, corrects: Option<crypto::hash::Digest>) -> Notice { Notice { version, poll, kind, window, parts, names, corrects } }
    const _: fn(&[u8]) -> Result<Notice, NoticeFault> = Notice::parse;
    const _: fn(&Notice) -> Result<Vec<u8>, Vec<NoticeFault>> = Notice::freeze;
    const _: fn(&Notice) -> Vec<NoticeFault> = Notice::faults;
    const _: fn(&Notice) -> String = Notice::plain;
    implements!(Notice: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _57(v: &NoticeFault) { match v { NoticeFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, NoticeFault::Version(a0) => { let _: &u32 = a0; }, NoticeFault::Missing(a0) => { let _: &Part = a0; }, NoticeFault::Order(a0) => { let _: &Part = a0; }, NoticeFault::Gap(a0) => { let _: &Part = a0; }, NoticeFault::Text { part, fault } => { let _: &Part = part; let _: &election::text::TextFault = fault; }, NoticeFault::Window => {}, NoticeFault::Names => {}, NoticeFault::Corrects => {} } }
    const _: fn(&NoticeFault) -> &'static str = NoticeFault::code;
    const _: fn(&NoticeFault) -> Option<Part> = NoticeFault::part;
    const _: fn(&NoticeFault) -> [String; 2] = NoticeFault::words;
    implements!(NoticeFault: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _58(v: &Part) { match v { Part::Title => {}, Part::Salutation => {}, Part::LegalBasis => {}, Part::Matter => {}, Part::TimeWindow => {}, Part::PlaceAndWay => {}, Part::CountingRules => {}, Part::EffectOfSilence => {}, Part::Objections => {}, Part::Annexes => {}, Part::Signature => {}, Part::Date => {} } }
    const _: [Part; 12] = Part::ALL;
    const _: fn(Part) -> [&'static str; 2] = Part::names;
    implements!(Part: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash);
    fn _59(part: Part, text: String) -> PartText { PartText { part, text } }
    implements!(PartText: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _60(from: jiff::civil::Date, until: jiff::civil::Date) -> Window { Window { from, until } }
    implements!(Window: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(election::outcome::Language, &election::package::Package) -> String = counting_words;
    const _: fn(election::outcome::Language, election::rules::NonResponse) -> &'static str = silence_words;
}

mod in_assembly_notice_draft {
    use super::*;
    use yepiao::assembly::notice::draft::{Facts, GAP, draft, names, spoken, window};
    fn _61<'f, P>(poll: &'f str, package: &'f P, course: &'f assembly::course::Course, rules: &'f election::rules::Rules, masked: Option<crypto::hash::Digest>, host: &'f str, now: i64, corrected: Option<(crypto::hash::Digest, &'f str, jiff::civil::Date)>) -> Facts<'f, P> { Facts { poll, package, course, rules, masked, host, now, corrected } }
    const _: &str = GAP;
    const _: fn(assembly::notice::Kind, &Facts<'_>) -> Option<assembly::notice::Notice> = draft;
    fn _62<P>(a0: assembly::notice::Kind, a1: &Facts<'_, P>) -> Option<Vec<crypto::hash::Digest>> { names(a0, a1) }
    const _: fn(jiff::civil::Date) -> String = spoken;
    fn _63<P>(a0: assembly::notice::Kind, a1: &Facts<'_, P>) -> Option<assembly::notice::Window> { window(a0, a1) }
}

mod in_assembly_notice_period {
    use super::*;
    use yepiao::assembly::notice::period::{PeriodFault, check, last_day};
    fn _64(v: &PeriodFault) { match v { PeriodFault::TooShort(a0) => { let _: &jiff::civil::Date = a0; }, PeriodFault::BeginsTooEarly(a0) => { let _: &jiff::civil::Date = a0; }, PeriodFault::Calendar(a0) => { let _: &election::rules::CalendarFault = a0; } } }
    const _: fn(&PeriodFault) -> [String; 2] = PeriodFault::words;
    implements!(PeriodFault: Clone + Copy + Eq + From<election::rules::CalendarFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&assembly::notice::Notice, jiff::civil::Date, &election::rules::Rules) -> Result<(), PeriodFault> = check;
    const _: fn(assembly::notice::Kind, jiff::civil::Date, &election::rules::Rules) -> Result<Option<jiff::civil::Date>, election::rules::CalendarFault> = last_day;
}

mod in_assembly_notice_posting {
    use super::*;
    use yepiao::assembly::notice::posting::{Posting, PostingSummary, Seen, hung};
    fn _65(notice: crypto::hash::Digest, place: String, seen: Seen, at: i64, photo: crypto::hash::Digest, by: assembly::nomination::review::Person) -> Posting { Posting { notice, place, seen, at, photo, by } }
    implements!(Posting: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _66(missing: Vec<String>, since: Option<i64>, interrupted: Vec<String>) -> PostingSummary { PostingSummary { missing, since, interrupted } }
    implements!(PostingSummary: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _67(v: &Seen) { match v { Seen::Hangs => {}, Seen::Gone => {}, Seen::TakenDown => {} } }
    const _: [Seen; 3] = Seen::ALL;
    const _: fn(Seen) -> &'static str = Seen::word;
    const _: fn(&str) -> Option<Seen> = Seen::of;
    implements!(Seen: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + utoipa::PartialSchema + utoipa::ToSchema);
    const _: fn(&[Posting], crypto::hash::Digest, &[String], i64) -> PostingSummary = hung;
}

mod in_assembly_role {
    use yepiao::assembly::role::{Role};
    fn _68(v: &Role) { match v { Role::Operator => {}, Role::Chair => {}, Role::Member => {}, Role::Supervisor => {}, Role::Teller => {}, Role::Canvasser => {}, Role::Auditor => {} } }
    const _: [Role; 7] = Role::ALL;
    implements!(Role: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash);
}

mod in_assembly_roll_import {
    use super::*;
    use yepiao::assembly::roll_import::{Action, AnswersFault, Book, Bound, Cause, Column, Correction, Decision, Estate, Field, HIDDEN_NUMBER, ImportRefusal, ImportedHolder, Layout, Mapping, Note, Preview, Repair, Row, RowAnswer, RowCell, RowCode, RowPosition, Waiting, WordMeaning, answers, discreet, preview, preview_for_estate, questions, read, recognise, template, typed as _};
    fn _69(v: &Action) { match v { Action::Fix { column, text } => { let _: &Field = column; let _: &String = text; }, Action::LeaveOut => {}, Action::Confirm { code } => { let _: &RowCode = code; } } }
    implements!(Action: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _70(v: &AnswersFault) { match v { AnswersFault::NoQuestions => {}, AnswersFault::OtherFile => {}, AnswersFault::Empty => {} } }
    implements!(AnswersFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(&Book) -> Result<zeroize::Zeroizing<Vec<u8>>, serde_json::Error> = Book::to_bytes;
    const _: fn(&[u8]) -> Result<Book, serde_json::Error> = Book::of_bytes;
    implements!(Book: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _71(v: &Bound) { match v { Bound::File => {}, Bound::Unpacked => {}, Bound::Parts => {}, Bound::Sheets => {}, Bound::Lines => {}, Bound::Cells => {} } }
    implements!(Bound: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _72(id: String, code: RowCode, column: Option<Field>, word: String, rows: Vec<RowPosition>) -> Cause { Cause { id, code, column, word, rows } }
    const _: fn(&Cause, &[Action]) -> Option<WordMeaning> = Cause::word_meaning;
    implements!(Cause: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _73(letter: String, heading: String, field: Option<Field>) -> Column { Column { letter, heading, field } }
    implements!(Column: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _74(at: RowPosition, column: Field, from: String, to: String, code: Repair) -> Correction { Correction { at, column, from, to, code } }
    implements!(Correction: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _75(at: RowPosition, action: Action) -> Decision { Decision { at, action } }
    implements!(Decision: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _76(words: Vec<WordMeaning>, has_parts: bool) -> Estate { Estate { words, has_parts } }
    implements!(Estate: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _77(v: &Field) { match v { Field::Building => {}, Field::Stair => {}, Field::Room => {}, Field::Address => {}, Field::Use => {}, Field::Area => {}, Field::AreaBasis => {}, Field::Certificate => {}, Field::Name => {}, Field::IdKind => {}, Field::IdNumber => {}, Field::Phone => {}, Field::Share => {}, Field::Developer => {}, Field::Representative => {}, Field::Guardian => {}, Field::Remark => {}, Field::Ignored => {} } }
    const _: [Field; 16] = Field::TEMPLATE;
    const _: fn(Field) -> &'static str = Field::title;
    const _: fn(Field) -> &'static str = Field::key;
    const _: fn(&str) -> Option<Field> = Field::named;
    implements!(Field: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash);
    const _: &str = HIDDEN_NUMBER;
    fn _78(v: &ImportRefusal) { match v { ImportRefusal::Empty => {}, ImportRefusal::Password => {}, ImportRefusal::OldWorkbook => {}, ImportRefusal::OtherWorkbook => {}, ImportRefusal::Unknown => {}, ImportRefusal::TooLarge(a0) => { let _: &Bound = a0; }, ImportRefusal::Damaged => {}, ImportRefusal::NoColumns => {} } }
    implements!(ImportRefusal: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _79(at: RowPosition, row: election::roll::HolderRow, phones: Vec<String>) -> ImportedHolder { ImportedHolder { at, row, phones } }
    implements!(ImportedHolder: Clone + Eq + PartialEq + Send + Sync);
    fn _80(v: &Layout) -> &String { &v.sheet }
    fn _81(v: &Layout) -> &Option<u32> { &v.heading_line }
    fn _82(v: &Layout) -> &Vec<Column> { &v.columns }
    implements!(Layout: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _83(a0: std::collections::BTreeMap<String, Field>) -> Mapping { Mapping(a0) }
    implements!(Mapping: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _84(code: &'static str, check: bool, zh: String, en: String) -> Note { Note { code, check, zh, en } }
    implements!(Note: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _85(layouts: Vec<Layout>, taken: Vec<ImportedHolder>, waiting: Vec<Waiting>, rows: Vec<Row>, held: Vec<RowPosition>, corrected: Vec<Correction>, skipped: Vec<RowPosition>, left_out: Vec<RowPosition>, unused: Vec<usize>, assumed: Vec<Field>, roll: Result<election::roll::Roll, Vec<election::roll::RollFault>>) -> Preview { Preview { layouts, taken, waiting, rows, held, corrected, skipped, left_out, unused, assumed, roll } }
    const _: fn(&Preview) -> Vec<Cause> = Preview::causes;
    const _: for<'r> fn(&'r Preview) -> Vec<&'r Note> = Preview::notes;
    const _: fn(&Preview, &Book, RowPosition) -> Option<Vec<RowCell>> = Preview::cells;
    const _: fn(&Preview, &Book, RowPosition) -> Option<election::roll::UnitAddress> = Preview::unit;
    const _: fn(&Preview, &Book) -> Vec<Vec<Vec<String>>> = Preview::samples;
    implements!(Preview: Send + Sync);
    fn _86(v: &Repair) { match v { Repair::Spacing => {}, Repair::Place => {}, Repair::AddressDivided => {}, Repair::LeadingZeros => {}, Repair::FilledDown => {}, Repair::FromSameUnit => {}, Repair::AreaWritten => {}, Repair::BasisAssumed => {}, Repair::UseAssumed => {}, Repair::IdWritten => {}, Repair::OwnersDivided => {}, Repair::ShareWritten => {}, Repair::PhonesDivided => {}, Repair::PhoneUnreadable => {}, Repair::OwnerPlaceholder => {}, Repair::RowRepeated => {} } }
    implements!(Repair: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash);
    fn _87(at: RowPosition, unit: election::roll::UnitAddress, names: Vec<String>) -> Row { Row { at, unit, names } }
    implements!(Row: Clone + Eq + PartialEq + Send + Sync);
    fn _88(at: RowPosition, texts: Vec<(Field, String)>, verdict: Option<bool>) -> RowAnswer { RowAnswer { at, texts, verdict } }
    implements!(RowAnswer: Clone + Eq + PartialEq + Send + Sync);
    fn _89(letter: String, heading: String, field: Option<Field>, text: String) -> RowCell { RowCell { letter, heading, field, text } }
    implements!(RowCell: Clone + Eq + PartialEq + Send + Sync);
    fn _90(v: &RowCode) { match v { RowCode::IdLostDigits => {}, RowCode::IdCheckDigit => {}, RowCode::IdMissing => {}, RowCode::AreaMissing => {}, RowCode::AreaNotPositive => {}, RowCode::AreaImplausible => {}, RowCode::UnitTwice => {}, RowCode::UnitMissing => {}, RowCode::OwnerPlaceholder => {}, RowCode::OwnerMissing => {}, RowCode::OwnerDeceased => {}, RowCode::MinorWithoutGuardian => {}, RowCode::TwoOwnersUnclear => {}, RowCode::ColumnUnknown => {} } }
    const _: [RowCode; 14] = RowCode::ALL;
    const _: fn(RowCode) -> bool = RowCode::may_be_confirmed;
    implements!(RowCode: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash);
    fn _91(table: usize, line: u32) -> RowPosition { RowPosition { table, line } }
    implements!(RowPosition: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash);
    fn _92(at: RowPosition, code: RowCode, column: Option<Field>, found: String, others: Vec<RowPosition>) -> Waiting { Waiting { at, code, column, found, others } }
    implements!(Waiting: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _93(column: Field, word: String, meaning: String) -> WordMeaning { WordMeaning { column, word, meaning } }
    implements!(WordMeaning: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(&Book, &str) -> Result<Vec<RowAnswer>, AnswersFault> = answers;
    const _: fn(Option<Field>, &str) -> String = discreet;
    const _: fn(&Book, &Mapping, &[Decision], election::roll::Counting, jiff::civil::Date) -> Result<Preview, ImportRefusal> = preview;
    const _: fn(&Book, &Mapping, &[Decision], election::roll::Counting, jiff::civil::Date, &Estate) -> Result<Preview, ImportRefusal> = preview_for_estate;
    const _: fn(&Preview, &str, &std::collections::BTreeSet<RowPosition>) -> Result<Vec<u8>, rust_xlsxwriter::XlsxError> = questions;
    const _: fn(&[u8]) -> Result<Book, ImportRefusal> = read;
    const _: fn(&Book, &Mapping) -> Result<Vec<Layout>, ImportRefusal> = recognise;
    const _: fn() -> Result<Vec<u8>, rust_xlsxwriter::XlsxError> = template;
}

mod in_assembly_roll_import_typed {
    use super::*;
    use yepiao::assembly::roll_import::typed::{address, building, building_on_roll, exact_addresses, full_address, full_building, half_width, is_organisation, may_mean_building, mobile, name, number, part_of, partial_addresses};
    const _: fn(&election::roll::UnitAddress) -> election::roll::UnitAddress = address;
    const _: fn(&str) -> String = building;
    const _: fn(&str, &[String]) -> String = building_on_roll;
    const _: fn(&election::roll::UnitAddress) -> Vec<election::roll::UnitAddress> = exact_addresses;
    const _: fn(&election::roll::UnitAddress) -> election::roll::UnitAddress = full_address;
    const _: fn(&str) -> String = full_building;
    const _: fn(&str) -> String = half_width;
    const _: fn(&str) -> bool = is_organisation;
    const _: fn(&str, &str) -> bool = may_mean_building;
    const _: fn(&str) -> Option<String> = mobile;
    const _: fn(&str) -> String = name;
    const _: fn(&str) -> Option<election::roll::Identity> = number;
    const _: fn(&str) -> Option<String> = part_of;
    const _: fn(&str) -> Vec<election::roll::UnitAddress> = partial_addresses;
}

mod in_assembly_search {
    use super::*;
    use yepiao::assembly::search::{Search};
    const _: fn(&str) -> Search = Search::new;
    const _: fn(&Search, &election::roll::UnitAddress) -> bool = Search::is_unit;
    const _: fn(&Search, &str) -> bool = Search::is_name;
    const _: fn(&Search) -> bool = Search::is_for_name;
    const _: fn(&Search) -> bool = Search::unmasks_names;
    const _: fn(&Search, &str) -> bool = Search::is_number;
    const _: fn(&Search, &str) -> bool = Search::is_in;
    implements!(Search: Send + Sync + std::fmt::Debug);
}

mod in_cli {
    use yepiao::cli::{main, main_with_commit};
    fn _94(a0: impl IntoIterator<Item = std::ffi::os_str::OsString>) -> std::process::ExitCode { main(a0) }
    fn _95(a0: impl IntoIterator<Item = std::ffi::os_str::OsString>, a1: &str) -> std::process::ExitCode { main_with_commit(a0, a1) }
}

mod in_crypto {
    use yepiao::crypto::{age as _, channel as _, decryption as _, dlog as _, ed25519 as _, elgamal as _, group as _, hash as _, proof as _, seed as _, signature as _, strong as _, threshold as _};
}

mod in_crypto_age {
    use yepiao::crypto::age::{AgeFault, Work, decrypt, encrypt};
    fn _96(v: &AgeFault) { match v { AgeFault::Form => {}, AgeFault::Work => {}, AgeFault::Passphrase => {}, AgeFault::Damaged => {} } }
    implements!(AgeFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: Work = Work::USUAL;
    const _: fn(u8) -> Option<Work> = Work::new;
    const _: fn(Work) -> u8 = Work::log_n;
    implements!(Work: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(&[u8], &str) -> Result<(zeroize::Zeroizing<Vec<u8>>, Work), AgeFault> = decrypt;
    fn _97<R: rand_core::CryptoRng + ?Sized>(a0: &[u8], a1: &str, a2: Work, a3: &mut R) -> Option<Vec<u8>> { encrypt(a0, a1, a2, a3) }
}

mod in_crypto_channel {
    use super::*;
    use yepiao::crypto::channel::{Encrypted, EncryptedFault};
    const _: fn(&crypto::group::Point, &[u8], &zeroize::Zeroizing<crypto::group::Scalar>, &zeroize::Zeroizing<crypto::group::Scalar>) -> Option<Encrypted> = Encrypted::new;
    const _: fn(&Encrypted) -> Result<(), EncryptedFault> = Encrypted::check;
    const _: fn(&Encrypted, &crypto::group::Scalar) -> Result<zeroize::Zeroizing<Vec<u8>>, EncryptedFault> = Encrypted::open;
    implements!(Encrypted: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _98(v: &EncryptedFault) { match v { EncryptedFault::Alpha(a0) => { let _: &crypto::group::NotAPoint = a0; }, EncryptedFault::Beta(a0) => { let _: &crypto::group::NotAPoint = a0; }, EncryptedFault::Data => {}, EncryptedFault::Tag => {} } }
    implements!(EncryptedFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
}

mod in_crypto_decryption {
    use super::*;
    use yepiao::crypto::decryption::{decrypt, verify};
    const _: fn(&str, &crypto::group::Scalar, &crypto::group::Point, &zeroize::Zeroizing<crypto::group::Scalar>) -> (crypto::group::Point, crypto::proof::Proof) = decrypt;
    const _: fn(&str, &crypto::group::Point, &crypto::group::Point, &crypto::group::Point, &crypto::proof::Proof) -> bool = verify;
}

mod in_crypto_dlog {
    use super::*;
    use yepiao::crypto::dlog::{MAX, Table};
    const _: u64 = MAX;
    const _: fn(u64) -> Table = Table::new;
    const _: fn(&Table, &crypto::group::Point) -> Option<u64> = Table::find;
    implements!(Table: Send + Sync);
}

mod in_crypto_ed25519 {
    use super::*;
    use yepiao::crypto::ed25519::{KeyFault, SeedRefused, SigningKey, VerifyingKey};
    fn _99(v: &KeyFault) { match v { KeyFault::Text => {}, KeyFault::Point(a0) => { let _: &crypto::group::NotAPoint = a0; }, KeyFault::Identity => {} } }
    implements!(KeyFault: Clone + Copy + Eq + From<crypto::group::NotAPoint> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: SeedRefused = SeedRefused;
    implements!(SeedRefused: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&[u8; 32]) -> Result<SigningKey, SeedRefused> = SigningKey::from_seed;
    const _: fn(&SigningKey) -> VerifyingKey = SigningKey::verifying_key;
    const _: fn(&SigningKey, &[u8]) -> [u8; 64] = SigningKey::sign;
    implements!(SigningKey: Send + Sync + std::fmt::Debug);
    const _: fn([u8; 32]) -> Result<VerifyingKey, KeyFault> = VerifyingKey::from_bytes;
    const _: for<'r> fn(&'r VerifyingKey) -> &'r [u8; 32] = VerifyingKey::as_bytes;
    const _: fn(&VerifyingKey, &[u8], &[u8]) -> bool = VerifyingKey::verify;
    implements!(VerifyingKey: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::str::FromStr);
}

mod in_crypto_elgamal {
    use super::*;
    use yepiao::crypto::elgamal::{Ciphertext, EncodedCiphertext, WeightedSum};
    fn _100(alpha: crypto::group::Point, beta: crypto::group::Point) -> Ciphertext { Ciphertext { alpha, beta } }
    const _: fn(&crypto::group::SecretBase, &crypto::group::Scalar, &crypto::group::Scalar) -> Ciphertext = Ciphertext::encrypt;
    const _: fn() -> Ciphertext = Ciphertext::zero;
    const _: fn(&Ciphertext) -> EncodedCiphertext = Ciphertext::encode;
    implements!(Ciphertext: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::iter::Sum + std::ops::Add + std::ops::Neg);
    fn _101(alpha: crypto::group::Encoding, beta: crypto::group::Encoding) -> EncodedCiphertext { EncodedCiphertext { alpha, beta } }
    const _: fn(&[Ciphertext]) -> Vec<EncodedCiphertext> = EncodedCiphertext::of_all;
    const _: fn(&[crypto::group::Encoding]) -> Vec<EncodedCiphertext> = EncodedCiphertext::from_pairs;
    const _: fn(&EncodedCiphertext) -> Result<Ciphertext, crypto::group::NotAPoint> = EncodedCiphertext::decode;
    const _: for<'r> fn(&'r EncodedCiphertext) -> [&'r crypto::group::Encoding; 2] = EncodedCiphertext::encodings;
    implements!(EncodedCiphertext: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(&mut WeightedSum, u64, &Ciphertext) = WeightedSum::add;
    const _: fn(&WeightedSum) -> Ciphertext = WeightedSum::total;
    implements!(WeightedSum: Clone + Default + Send + Sync);
}

mod in_crypto_group {
    use super::*;
    use yepiao::crypto::group::{Encoding, NotAPoint, NotAScalar, NotAnEncoding, Point, PublicBase, Scalar, SecretBase};
    const _: fn([u8; 32]) -> Encoding = Encoding::from_bytes;
    const _: for<'r> fn(&'r Encoding) -> &'r [u8; 32] = Encoding::as_bytes;
    fn _102<P: std::borrow::Borrow<Point>>(a0: &[P]) -> Vec<Encoding> { Encoding::of_all(a0) }
    const _: fn(&Encoding) -> Result<Point, NotAPoint> = Encoding::decode;
    const _: fn(&Encoding) -> Result<Point, NotAPoint> = Encoding::decode_times_eight;
    implements!(Encoding: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::str::FromStr + zeroize::Zeroize);
    fn _103(v: &NotAPoint) { match v { NotAPoint::NotOnCurve => {}, NotAPoint::NotCanonical => {}, NotAPoint::NotPrimeOrder => {} } }
    implements!(NotAPoint: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: NotAScalar = NotAScalar;
    implements!(NotAScalar: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: NotAnEncoding = NotAnEncoding;
    implements!(NotAnEncoding: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn() -> Point = Point::generator;
    const _: fn() -> Point = Point::identity;
    const _: fn(&Point) -> bool = Point::is_identity;
    const _: fn(&Scalar) -> Point = Point::generator_times;
    const _: fn(&Point, &Scalar) -> Point = Point::times;
    const _: fn(&Point, &Scalar) -> Point = Point::times_public;
    const _: fn(&Point, &Scalar, &Scalar) -> Point = Point::times_plus_generator_times;
    fn _104<P: std::borrow::Borrow<Point>>(a0: &[Scalar], a1: &[P]) -> Point { Point::weighted_sum(a0, a1) }
    const _: fn(&Point) -> Encoding = Point::encode;
    implements!(Point: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::iter::Sum + std::ops::Add + std::ops::Neg + std::ops::Sub + zeroize::Zeroize);
    const _: fn(Point) -> PublicBase = PublicBase::new;
    const _: fn(&PublicBase) -> Point = PublicBase::point;
    const _: fn(&PublicBase, &Scalar, &Scalar, &Point) -> Point = PublicBase::times_plus;
    implements!(PublicBase: Send + Sync);
    const _: Scalar = Scalar::ZERO;
    const _: Scalar = Scalar::ONE;
    const _: fn(crypto::hash::Digest) -> Scalar = Scalar::from_digest;
    const _: fn(&mut [u8; 64]) -> Scalar = Scalar::from_wide_bytes;
    fn _105<R: rand_core::CryptoRng + ?Sized>(a0: &mut R) -> Scalar { Scalar::random(a0) }
    fn _106<R: rand_core::CryptoRng + ?Sized>(a0: &mut R) -> Scalar { Scalar::random_128(a0) }
    const _: fn(Scalar) -> Option<Scalar> = Scalar::invert;
    implements!(Scalar: Clone + Copy + Default + Eq + From<u64> + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::fmt::Display + std::iter::Sum + std::ops::Add + std::ops::Mul + std::ops::Neg + std::ops::Sub + std::str::FromStr + zeroize::Zeroize);
    const _: fn(&Point) -> SecretBase = SecretBase::new;
    const _: fn(&SecretBase, &Scalar) -> Point = SecretBase::times;
    implements!(SecretBase: Send + Sync);
}

mod in_crypto_hash {
    use super::*;
    use yepiao::crypto::hash::{Digest, Hasher, NotADigest, Transcript};
    fn _107(a0: [u8; 32]) -> Digest { Digest(a0) }
    const _: fn(&[u8]) -> Digest = Digest::of;
    const _: fn(&[&[u8]]) -> Digest = Digest::of_parts;
    const _: fn(&[u8], [&[u8]; 2]) -> [Digest; 2] = Digest::of_two;
    const _: fn(Digest) -> String = Digest::to_base64;
    const _: fn(&str) -> Option<Digest> = Digest::from_base64;
    const _: fn(Digest) -> String = Digest::spoken;
    implements!(Digest: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::str::FromStr);
    const _: fn(&mut Hasher, &[u8]) = Hasher::update;
    const _: fn(Hasher) -> Digest = Hasher::finish;
    implements!(Hasher: Clone + Default + Send + Sync);
    const _: NotADigest = NotADigest;
    implements!(NotADigest: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&[u8]) -> Transcript = Transcript::new;
    const _: fn(Transcript, &[u8]) -> Transcript = Transcript::text;
    fn _108<'a>(a0: Transcript, a1: impl IntoIterator<Item = &'a crypto::group::Encoding>) -> Transcript { Transcript::points(a0, a1) }
    const _: fn(Transcript) -> crypto::group::Scalar = Transcript::challenge;
    implements!(Transcript: Clone + Send + Sync);
}

mod in_crypto_proof {
    use super::*;
    use yepiao::crypto::proof::{Nonces, Proof, Secret, challenges_add_up, commitments, prove};
    struct _Own109;
    impl Nonces for _Own109 { fn challenge(&mut self, _: usize) -> zeroize::Zeroizing<crypto::group::Scalar> { loop {} } fn response(&mut self, _: usize) -> zeroize::Zeroizing<crypto::group::Scalar> { loop {} } fn commitment(&mut self, _: usize) -> zeroize::Zeroizing<crypto::group::Scalar> { loop {} } }
    fn _110(challenge: crypto::group::Scalar, response: crypto::group::Scalar) -> Proof { Proof { challenge, response } }
    implements!(Proof: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _111(randomness: zeroize::Zeroizing<crypto::group::Scalar>, excess: zeroize::Zeroizing<crypto::group::Scalar>) -> Secret { Secret { randomness, excess } }
    implements!(Secret: Send + Sync);
    const _: fn(&[u8], &[crypto::group::Encoding], &[Proof]) -> bool = challenges_add_up;
    const _: fn(&crypto::group::PublicBase, &crypto::elgamal::Ciphertext, &Proof) -> [crypto::group::Point; 2] = commitments;
    fn _112(a0: &crypto::group::SecretBase, a1: &[u8], a2: &[Secret], a3: usize, a4: &mut impl Nonces) -> Vec<Proof> { prove(a0, a1, a2, a3, a4) }
}

mod in_crypto_seed {
    use super::*;
    use yepiao::crypto::seed::{Seed};
    const _: fn([u8; 32]) -> Seed = Seed::new;
    fn _113<R: rand_core::CryptoRng + ?Sized>(a0: &mut R) -> Seed { Seed::random(a0) }
    const _: fn(&Seed, &str) -> zeroize::Zeroizing<crypto::group::Scalar> = Seed::scalar;
    implements!(Seed: Send + Sync + std::fmt::Debug + zeroize::Zeroize);
}

mod in_crypto_signature {
    use super::*;
    use yepiao::crypto::signature::{sign, verify, verify_transcript};
    const _: fn(&crypto::group::Scalar, &str, &zeroize::Zeroizing<crypto::group::Scalar>) -> crypto::proof::Proof = sign;
    const _: fn(&crypto::group::Point, &str, &crypto::proof::Proof) -> bool = verify;
    const _: fn(&crypto::group::Point, crypto::hash::Transcript, &crypto::proof::Proof) -> bool = verify_transcript;
}

mod in_crypto_strong {
    use super::*;
    use yepiao::crypto::strong::{Statement};
    fn _114<'a>(phi: &'a str, people: crypto::hash::Digest, area: crypto::hash::Digest, owner: usize, key: crypto::group::Point, pairs: &'a [(crypto::group::Point, crypto::group::Point)]) -> Statement<'a> { Statement { phi, people, area, owner, key, pairs } }
    const _: fn(&Statement<'static>, &crypto::group::Scalar, &zeroize::Zeroizing<crypto::group::Scalar>) -> crypto::proof::Proof = Statement::prove;
    const _: fn(&Statement<'static>, &crypto::proof::Proof) -> bool = Statement::verify;
}

mod in_crypto_threshold {
    use super::*;
    use yepiao::crypto::threshold::{evaluate, evaluate_in_exponent, lagrange};
    const _: fn(&[crypto::group::Scalar], u64) -> zeroize::Zeroizing<crypto::group::Scalar> = evaluate;
    const _: fn(&[crypto::group::Point], u64) -> crypto::group::Point = evaluate_in_exponent;
    const _: fn(&[u64], u64) -> Option<Vec<crypto::group::Scalar>> = lagrange;
}

mod in_election {
    use yepiao::election::{archive as _, audit as _, ballot as _, ballot_box as _, certificate as _, channels as _, count as _, credential as _, envelope as _, jcs as _, json as _, jws as _, log as _, outcome as _, package as _, pair as _, paper as _, parameters as _, participants as _, possession as _, record as _, roll as _, rules as _, serial as _, shape as _, strike as _, strong as _, tally as _, text as _, trustees as _, weight as _};
}

mod in_election_archive {
    use super::*;
    use yepiao::election::archive::{ArchiveFault, CompareError, Comparison, Content, Entry, Event, EventKind, FaultClass, HeaderField, MAX_MEMBER, Payload, Reader, Role, SetupFiles, SizedEncryptedTally, Timestamp, Tip, WriteError, Writer, is_prefix};
    fn _115(v: &ArchiveFault) { match v { ArchiveFault::Read { offset, reason } => { let _: &u64 = offset; let _: &String = reason; }, ArchiveFault::NotAnArchive => {}, ArchiveFault::Truncated { offset, member } => { let _: &u64 = offset; let _: &u64 = member; }, ArchiveFault::EndsInsideGroup { offset, members } => { let _: &u64 = offset; let _: &usize = members; }, ArchiveFault::Zeros { offset } => { let _: &u64 = offset; }, ArchiveFault::Size { offset, name } => { let _: &u64 = offset; let _: &String = name; }, ArchiveFault::TooBig { offset, name, size } => { let _: &u64 = offset; let _: &String = name; let _: &u64 = size; }, ArchiveFault::Header { offset, name, field } => { let _: &u64 = offset; let _: &String = name; let _: &HeaderField = field; }, ArchiveFault::Name { offset, name } => { let _: &u64 = offset; let _: &String = name; }, ArchiveFault::Padding { offset, name } => { let _: &u64 = offset; let _: &String = name; }, ArchiveFault::Head { offset, fault } => { let _: &u64 = offset; let _: &election::json::JsonFault = fault; }, ArchiveFault::Version { offset, found } => { let _: &u64 = offset; let _: &u32 = found; }, ArchiveFault::HeadTime { offset, timestamp } => { let _: &u64 = offset; let _: &u64 = timestamp; }, ArchiveFault::Digest { offset, name, actual } => { let _: &u64 = offset; let _: &String = name; let _: &crypto::hash::Digest = actual; }, ArchiveFault::Unreferenced { offset, name } => { let _: &u64 = offset; let _: &String = name; }, ArchiveFault::Missing { offset, height, role, digest } => { let _: &u64 = offset; let _: &u64 = height; let _: &Role = role; let _: &crypto::hash::Digest = digest; }, ArchiveFault::NoReference { offset, height, kind } => { let _: &u64 = offset; let _: &u64 = height; let _: &EventKind = kind; }, ArchiveFault::StrayReference { offset, height, kind } => { let _: &u64 = offset; let _: &u64 = height; let _: &EventKind = kind; }, ArchiveFault::Reference { offset, height, role, fault } => { let _: &u64 = offset; let _: &u64 = height; let _: &Role = role; let _: &election::json::JsonFault = fault; }, ArchiveFault::CredentialsCertificate { offset } => { let _: &u64 = offset; }, ArchiveFault::EventJson { offset, height, fault } => { let _: &u64 = offset; let _: &u64 = height; let _: &election::json::JsonFault = fault; }, ArchiveFault::Height { offset, expected, found } => { let _: &u64 = offset; let _: &u64 = expected; let _: &u64 = found; }, ArchiveFault::Parent { offset, height, expected, found } => { let _: &u64 = offset; let _: &u64 = height; let _: &Option<crypto::hash::Digest> = expected; let _: &Option<crypto::hash::Digest> = found; }, ArchiveFault::Order { offset, height, kind, after } => { let _: &u64 = offset; let _: &u64 = height; let _: &EventKind = kind; let _: &Option<EventKind> = after; }, ArchiveFault::MemberOrder { offset, height, role } => { let _: &u64 = offset; let _: &u64 = height; let _: &Role = role; }, ArchiveFault::NoSetup { offset } => { let _: &u64 = offset; } } }
    const _: fn(&ArchiveFault) -> FaultClass = ArchiveFault::class;
    implements!(ArchiveFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _116(v: &CompareError) { match v { CompareError::Older(a0) => { let _: &std::io::Error = a0; }, CompareError::Newer(a0) => { let _: &std::io::Error = a0; } } }
    implements!(CompareError: Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _117(v: &Comparison) { match v { Comparison::Continues { events } => { let _: &u64 = events; }, Comparison::Differs { offset, event } => { let _: &u64 = offset; let _: &Option<u64> = event; }, Comparison::Shorter { offset, event } => { let _: &u64 = offset; let _: &Option<u64> = event; }, Comparison::Torn { offset } => { let _: &u64 = offset; } } }
    implements!(Comparison: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _118(event: Event, digest: crypto::hash::Digest, payload: Payload) -> Content { Content { event, digest, payload } }
    implements!(Content: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _119(offset: u64, content: Option<Content>, faults: Vec<ArchiveFault>) -> Entry { Entry { offset, content, faults } }
    implements!(Entry: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _120(parent: Option<crypto::hash::Digest>, height: u64, kind: EventKind, payload: Option<crypto::hash::Digest>) -> Event { Event { parent, height, kind, payload } }
    implements!(Event: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _121(v: &EventKind) { match v { EventKind::Setup => {}, EventKind::Ballot => {}, EventKind::EndBallots => {}, EventKind::EncryptedTally => {}, EventKind::PartialDecryption => {}, EventKind::Result => {} } }
    implements!(EventKind: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::fmt::Display + std::hash::Hash);
    fn _122(v: &FaultClass) { match v { FaultClass::Bytes => {}, FaultClass::Digests => {}, FaultClass::Chain => {}, FaultClass::Grammar => {} } }
    implements!(FaultClass: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    fn _123(v: &HeaderField) { match v { HeaderField::Name => {}, HeaderField::Mode => {}, HeaderField::Owner => {}, HeaderField::Size => {}, HeaderField::Time => {}, HeaderField::Checksum => {}, HeaderField::Rest => {} } }
    implements!(HeaderField: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display + std::hash::Hash);
    const _: u64 = MAX_MEMBER;
    fn _124(v: &Payload) { match v { Payload::Setup { election, trustees, credentials } => { let _: &Option<Vec<u8>> = election; let _: &Option<Vec<u8>> = trustees; let _: &Option<Vec<u8>> = credentials; }, Payload::Ballot(a0) => { let _: &Option<Vec<u8>> = a0; }, Payload::EndBallots => {}, Payload::EncryptedTally { encrypted_tally, sized } => { let _: &Option<Vec<u8>> = encrypted_tally; let _: &Option<SizedEncryptedTally> = sized; }, Payload::PartialDecryption { partial_decryption, owner } => { let _: &Option<Vec<u8>> = partial_decryption; let _: &Option<u32> = owner; }, Payload::Result(a0) => { let _: &Option<Vec<u8>> = a0; } } }
    implements!(Payload: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _125<R: std::io::Read>(a0: R) -> Reader<R> { Reader::new(a0) }
    fn _126<R: std::io::Read>(a0: &Reader<R>) -> Option<Timestamp> { Reader::timestamp(a0) }
    fn _127<R: std::io::Read>(a0: &Reader<R>) -> u64 { Reader::bytes_read(a0) }
    fn _128<R: std::io::Read>(a0: &Reader<R>) -> Option<Tip> { Reader::tip(a0) }
    fn _129(v: &Role) { match v { Role::Election => {}, Role::Trustees => {}, Role::Credentials => {}, Role::SetupData => {}, Role::Ballot => {}, Role::EncryptedTally => {}, Role::SizedEncryptedTally => {}, Role::PartialDecryption => {}, Role::Owned => {}, Role::Result => {} } }
    implements!(Role: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display + std::hash::Hash);
    fn _130<'a>(election: &'a [u8], trustees: &'a [u8], credentials: &'a [u8]) -> SetupFiles<'a> { SetupFiles { election, trustees, credentials } }
    fn _131(num_tallied: u64, total_weight: election::count::Count, encrypted_tally: crypto::hash::Digest) -> SizedEncryptedTally { SizedEncryptedTally { num_tallied, total_weight, encrypted_tally } }
    implements!(SizedEncryptedTally: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(u64) -> Option<Timestamp> = Timestamp::new;
    const _: fn(Timestamp) -> u64 = Timestamp::seconds;
    implements!(Timestamp: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    implements!(Tip: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _132(v: &WriteError) { match v { WriteError::Order { kind, after } => { let _: &EventKind = kind; let _: &EventKind = after; }, WriteError::TooBig { size } => { let _: &usize = size; }, WriteError::Json(a0) => { let _: &election::json::JsonFault = a0; }, WriteError::Io(a0) => { let _: &std::io::Error = a0; }, WriteError::Broken => {} } }
    implements!(WriteError: From<election::json::JsonFault> + From<std::io::Error> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _133<W: std::io::Write>(a0: W, a1: Timestamp, a2: SetupFiles<'_>) -> Result<Writer<W>, WriteError> { Writer::create(a0, a1, a2) }
    fn _134<W: std::io::Write>(a0: W, a1: Tip) -> Writer<W> { Writer::resume(a0, a1) }
    fn _135<W: std::io::Write>(a0: &mut Writer<W>, a1: &[u8]) -> Result<crypto::hash::Digest, WriteError> { Writer::ballot(a0, a1) }
    fn _136<W: std::io::Write>(a0: &mut Writer<W>) -> Result<crypto::hash::Digest, WriteError> { Writer::end_ballots(a0) }
    fn _137<W: std::io::Write>(a0: &mut Writer<W>, a1: &[u8], a2: u64, a3: election::count::Count) -> Result<crypto::hash::Digest, WriteError> { Writer::encrypted_tally(a0, a1, a2, a3) }
    fn _138<W: std::io::Write>(a0: &mut Writer<W>, a1: &[u8], a2: u32) -> Result<crypto::hash::Digest, WriteError> { Writer::partial_decryption(a0, a1, a2) }
    fn _139<W: std::io::Write>(a0: &mut Writer<W>, a1: &[u8]) -> Result<crypto::hash::Digest, WriteError> { Writer::result(a0, a1) }
    fn _140<W: std::io::Write>(a0: Writer<W>) -> W { Writer::into_inner(a0) }
    fn _141(a0: impl std::io::Read, a1: impl std::io::Read) -> Result<Comparison, CompareError> { is_prefix(a0, a1) }
}

mod in_election_audit {
    use super::*;
    use yepiao::election::audit::{Check, CheckResult, Fault, Finding, Progress, Report, Stage, Status, Totals, audit};
    fn _142(v: &Check) { match v { Check::Bytes => {}, Check::Digests => {}, Check::Chain => {}, Check::Grammar => {}, Check::Election => {}, Check::Trustees => {}, Check::ElectionKey => {}, Check::Credentials => {}, Check::Ballots => {}, Check::BallotCredentials => {}, Check::BallotCopies => {}, Check::EncryptedTally => {}, Check::TallySize => {}, Check::Shares => {}, Check::Quorum => {}, Check::Result => {} } }
    const _: [Check; 16] = Check::ALL;
    const _: fn(Check) -> &'static str = Check::code;
    implements!(Check: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash);
    fn _143(check: Check, status: Status, examined: u64, failures: u64, findings: Vec<Finding>) -> CheckResult { CheckResult { check, status, examined, failures, findings } }
    implements!(CheckResult: Clone + Send + Sync + std::fmt::Debug);
    fn _144(v: &Fault) { match v { Fault::Archive(a0) => { let _: &election::archive::ArchiveFault = a0; }, Fault::Parameters(a0) => { let _: &election::parameters::ParametersFault = a0; }, Fault::Trustees(a0) => { let _: &election::trustees::TrusteesFault = a0; }, Fault::ElectionKey => {}, Fault::Credentials(a0) => { let _: &election::credential::CredentialsFault = a0; }, Fault::Ballot(a0) => { let _: &election::ballot::BallotFault = a0; }, Fault::NotListed(a0) => { let _: &crypto::group::Encoding = a0; }, Fault::Copy { first } => { let _: &u64 = first; }, Fault::TallyJson(a0) => { let _: &election::json::JsonFault = a0; }, Fault::TallyShape => {}, Fault::TallyDiffers { question, answer } => { let _: &usize = question; let _: &usize = answer; }, Fault::NumTallied { stated, counted } => { let _: &u64 = stated; let _: &u64 = counted; }, Fault::TotalWeight { stated, counted } => { let _: &u64 = stated; let _: &u64 = counted; }, Fault::ShareJson(a0) => { let _: &election::json::JsonFault = a0; }, Fault::ShareOwner { owner } => { let _: &usize = owner; }, Fault::ShareTwice { owner } => { let _: &usize = owner; }, Fault::Share { owner, fault } => { let _: &usize = owner; let _: &election::tally::ShareFault = fault; }, Fault::Quorum(a0) => { let _: &election::tally::QuorumFault = a0; }, Fault::ResultJson(a0) => { let _: &election::json::JsonFault = a0; }, Fault::Result(a0) => { let _: &election::tally::ResultFault = a0; } } }
    implements!(Fault: Clone + Eq + From<election::archive::ArchiveFault> + From<election::ballot::BallotFault> + From<election::credential::CredentialsFault> + From<election::parameters::ParametersFault> + From<election::tally::QuorumFault> + From<election::tally::ResultFault> + From<election::trustees::TrusteesFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _145(offset: u64, height: Option<u64>, fault: Fault) -> Finding { Finding { offset, height, fault } }
    implements!(Finding: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _146(bytes: u64, ballots: u64) -> Progress { Progress { bytes, ballots } }
    implements!(Progress: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _147(checks: Vec<CheckResult>, stage: Stage, timestamp: Option<election::archive::Timestamp>, election: Option<(election::parameters::Parameters, String)>, trustees: Vec<Option<String>>, entitled: (u64, u64), ballots: u64, counted: (u64, u64), totals: Option<Totals>) -> Report { Report { checks, stage, timestamp, election, trustees, entitled, ballots, counted, totals } }
    const _: fn(&Report) -> bool = Report::is_valid;
    const _: for<'r> fn(&'r Report, Check) -> Option<&'r CheckResult> = Report::of;
    implements!(Report: Clone + Send + Sync + std::fmt::Debug);
    fn _148(v: &Stage) { match v { Stage::Nothing => {}, Stage::Open => {}, Stage::Closed => {}, Stage::Tallied => {}, Stage::Decrypting => {}, Stage::Result => {} } }
    implements!(Stage: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug);
    fn _149(v: &Status) { match v { Status::Passed => {}, Status::Failed => {}, Status::NotReached => {}, Status::Impossible => {} } }
    implements!(Status: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _150(v: &Totals) { match v { Totals::Published(a0) => { let _: &Vec<Vec<u64>> = a0; }, Totals::Opened(a0) => { let _: &Vec<Vec<u64>> = a0; } } }
    implements!(Totals: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _151<R: std::io::Read + Send>(a0: R, a1: &mut dyn FnMut(Progress)) -> Report { audit(a0, a1) }
}

mod in_election_ballot {
    use super::*;
    use yepiao::election::ballot::{Answer, Ballot, BallotFault, CheckedBallot, Part, Place, Signature, Unsigned, check as _, hints as _, make as _, tracker};
    fn _152(choices: Vec<crypto::elgamal::EncodedCiphertext>, individual_proofs: Vec<Vec<crypto::proof::Proof>>, overall_proof: Vec<crypto::proof::Proof>, blank_proof: Option<Vec<crypto::proof::Proof>>) -> Answer { Answer { choices, individual_proofs, overall_proof, blank_proof } }
    implements!(Answer: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _153(election_uuid: String, election_hash: String, credential: crypto::group::Encoding, answers: Vec<Answer>, signature: Signature) -> Ballot { Ballot { election_uuid, election_hash, credential, answers, signature } }
    const _: fn(&[u8]) -> Result<Ballot, election::json::JsonFault> = Ballot::parse;
    const _: for<'r> fn(&'r Ballot) -> Unsigned<'r> = Ballot::unsigned;
    implements!(Ballot: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _154(v: &BallotFault) { match v { BallotFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, BallotFault::OtherUuid => {}, BallotFault::OtherFingerprint => {}, BallotFault::AnswerCount { found, expected } => { let _: &usize = found; let _: &usize = expected; }, BallotFault::ChoiceCount { question, found, expected } => { let _: &usize = question; let _: &usize = found; let _: &usize = expected; }, BallotFault::ProofCount { question } => { let _: &usize = question; }, BallotFault::Ciphertext { question, choice, fault } => { let _: &usize = question; let _: &usize = choice; let _: &crypto::group::NotAPoint = fault; }, BallotFault::NotHidden { question, choice } => { let _: &usize = question; let _: &usize = choice; }, BallotFault::Proof(a0) => { let _: &Place = a0; }, BallotFault::Credential(a0) => { let _: &crypto::group::NotAPoint = a0; }, BallotFault::CredentialIdentity => {}, BallotFault::SignatureHash => {}, BallotFault::Signature => {} } }
    implements!(BallotFault: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _155(credential: crypto::group::Encoding, digest: crypto::hash::Digest, choices: Vec<Vec<crypto::elgamal::Ciphertext>>) -> CheckedBallot { CheckedBallot { credential, digest, choices } }
    implements!(CheckedBallot: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _156(v: &Part) { match v { Part::Individual(a0) => { let _: &usize = a0; }, Part::Overall => {}, Part::Blank => {} } }
    implements!(Part: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _157(question: usize, part: Part) -> Place { Place { question, part } }
    implements!(Place: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display);
    fn _158(hash: String, proof: crypto::proof::Proof) -> Signature { Signature { hash, proof } }
    implements!(Signature: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(&Unsigned<'static>) -> Result<String, election::json::JsonFault> = Unsigned::hash;
    const _: fn(&[u8]) -> String = tracker;
}

mod in_election_ballot_check {
    use super::*;
    use yepiao::election::ballot::check::{check, check_listed};
    const _: fn(&election::parameters::Election, &[u8]) -> Result<election::ballot::CheckedBallot, election::ballot::BallotFault> = check;
    const _: fn(&election::parameters::Election, &election::credential::CredentialList, &[u8]) -> Result<election::ballot::CheckedBallot, election::ballot::BallotFault> = check_listed;
}

mod in_election_ballot_hints {
    use super::*;
    use yepiao::election::ballot::hints::{HintedBallot, Hints, HintsFault, Verdict, check_batch};
    fn _159<'a>(ballot: &'a [u8], hints: &'a str) -> HintedBallot<'a> { HintedBallot { ballot, hints } }
    const _: fn(&str) -> Result<Hints, HintsFault> = Hints::parse;
    const _: fn(&Hints) -> String = Hints::to_text;
    const _: fn(&election::parameters::Election, &[u8]) -> Result<Hints, election::ballot::BallotFault> = Hints::of_ballot;
    implements!(Hints: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _160(v: &HintsFault) { match v { HintsFault::Text => {}, HintsFault::Count { found, expected } => { let _: &usize = found; let _: &usize = expected; }, HintsFault::Point(a0) => { let _: &usize = a0; }, HintsFault::Ciphertexts => {}, HintsFault::Proofs => {} } }
    implements!(HintsFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _161(ballot: Result<election::ballot::CheckedBallot, election::ballot::BallotFault>, hints: Result<(), HintsFault>) -> Verdict { Verdict { ballot, hints } }
    implements!(Verdict: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _162<R: rand_core::CryptoRng + ?Sized>(a0: &election::parameters::Election, a1: &election::credential::CredentialList, a2: &[HintedBallot<'_>], a3: &mut R) -> Vec<Verdict> { check_batch(a0, a1, a2, a3) }
}

mod in_election_ballot_make {
    use super::*;
    use yepiao::election::ballot::make::{SealFault, SealedBallot, Sealer, Selection};
    fn _163(v: &SealFault) { match v { SealFault::QuestionCount { found, expected } => { let _: &usize = found; let _: &usize = expected; }, SealFault::AnswerCount { question, found, expected } => { let _: &usize = question; let _: &usize = found; let _: &usize = expected; }, SealFault::BlankNotAllowed { question } => { let _: &usize = question; }, SealFault::OutOfRange { question, min, max } => { let _: &usize = question; let _: &u32 = min; let _: &u32 = max; }, SealFault::Json(a0) => { let _: &election::json::JsonFault = a0; } } }
    implements!(SealFault: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: for<'r> fn(&'r SealedBallot) -> election::ballot::Unsigned<'r> = SealedBallot::unsigned;
    fn _164<R: rand_core::CryptoRng + ?Sized>(a0: SealedBallot, a1: &crypto::group::Scalar, a2: &mut R) -> Result<election::ballot::Ballot, election::json::JsonFault> { SealedBallot::sign(a0, a1, a2) }
    implements!(SealedBallot: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(&'static election::parameters::Election) -> Sealer<'static> = Sealer::new;
    const _: fn(&Sealer<'static>, &crypto::group::Point, &[Selection], crypto::seed::Seed) -> Result<SealedBallot, SealFault> = Sealer::seal;
    fn _165(v: &Selection) { match v { Selection::Blank => {}, Selection::Answers(a0) => { let _: &Vec<bool> = a0; } } }
    implements!(Selection: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + zeroize::Zeroize);
}

mod in_election_ballot_box {
    use super::*;
    use yepiao::election::ballot_box::{BallotBox, Countable};
    const _: fn(&election::parameters::Election, usize) -> BallotBox = BallotBox::new;
    const _: fn(&mut BallotBox, usize, u64, Countable) = BallotBox::count;
    const _: fn(&mut BallotBox) = BallotBox::settle;
    const _: fn(&BallotBox) -> (u64, u64) = BallotBox::counted;
    const _: fn(&mut BallotBox, &election::parameters::Election) -> Vec<Vec<crypto::elgamal::Ciphertext>> = BallotBox::tally;
    implements!(BallotBox: Send + Sync);
    fn _166(v: &Countable) -> &crypto::group::Encoding { &v.credential }
    implements!(Countable: Clone + From<election::ballot::CheckedBallot> + Send + Sync);
}

mod in_election_certificate {
    use super::*;
    use yepiao::election::certificate::{Candidate, Certificate, CertificateFault, ChoiceResult, CommitteeResult, DecideFault, Decision, DecisionItem, Difference, Head, Item, ItemResult, Kind, MatterResult, OptionTotals, Parts, SecondTallyItem, Sentence, Sources, Totals, TurnoutByChannel, check, expected, expected_without, faults, second_tally, second_tally_without};
    fn _167(position: usize, name: String) -> Candidate { Candidate { position, name } }
    implements!(Candidate: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _168(phi: String, uuid: String, origin: String, files: std::collections::BTreeMap<String, crypto::hash::Digest>, rules: crypto::hash::Digest, roll: election::roll::Totals, participation: election::channels::turnout::Participation, items: Vec<ItemResult>, checkpoint: Head) -> Certificate { Certificate { phi, uuid, origin, files, rules, roll, participation, items, checkpoint } }
    const _: fn(&Certificate, &crypto::ed25519::SigningKey) -> Result<Vec<u8>, election::json::JsonFault> = Certificate::sign;
    implements!(Certificate: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _169(v: &CertificateFault) { match v { CertificateFault::NotCounted => {}, CertificateFault::Roll => {}, CertificateFault::Decide(a0) => { let _: &DecideFault = a0; }, CertificateFault::Jws(a0) => { let _: &election::jws::JwsFault = a0; }, CertificateFault::Differs(a0) => { let _: &Difference = a0; }, CertificateFault::Json(a0) => { let _: &election::json::JsonFault = a0; } } }
    implements!(CertificateFault: Clone + Eq + From<DecideFault> + From<Difference> + From<election::json::JsonFault> + From<election::jws::JwsFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _170(v: &ChoiceResult) -> &String { &v.title }
    fn _171(v: &ChoiceResult) -> &election::outcome::Subject { &v.subject }
    fn _172(v: &ChoiceResult) -> &election::outcome::Majority { &v.majority }
    fn _173(v: &ChoiceResult) -> &TurnoutByChannel { &v.turnout }
    fn _174(v: &ChoiceResult) -> &Vec<OptionTotals> { &v.options }
    fn _175(v: &ChoiceResult) -> &election::outcome::Readings<election::outcome::ChoiceReading> { &v.readings }
    fn _176(v: &ChoiceResult) -> &Option<Candidate> { &v.winner }
    fn _177(v: &ChoiceResult) -> &Vec<Candidate> { &v.run_off }
    fn _178(v: &ChoiceResult) -> &Vec<Sentence> { &v.sentences }
    implements!(ChoiceResult: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _179(title: String, seats: usize, least: usize, alternate_places: usize, each: bool, turnout: TurnoutByChannel, options: Vec<OptionTotals>, readings: election::outcome::Readings<election::outcome::CommitteeReading>, elected: Vec<Candidate>, alternates: Vec<Candidate>, sentences: Vec<Sentence>) -> CommitteeResult { CommitteeResult { title, seats, least, alternate_places, each, turnout, options, readings, elected, alternates, sentences } }
    implements!(CommitteeResult: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _180(v: &DecideFault) { match v { DecideFault::Shape { item } => { let _: &usize = item; }, DecideFault::MoreQuestions => {}, DecideFault::Uneven { item } => { let _: &usize = item; }, DecideFault::Outcome { item, fault } => { let _: &usize = item; let _: &election::outcome::OutcomeFault = fault; } } }
    implements!(DecideFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _181(v: &Decision) -> &String { &v.phi }
    fn _182(v: &Decision) -> &String { &v.uuid }
    fn _183(v: &Decision) -> &String { &v.origin }
    fn _184(v: &Decision) -> &std::collections::BTreeMap<String, crypto::hash::Digest> { &v.files }
    fn _185(v: &Decision) -> &crypto::hash::Digest { &v.rules }
    fn _186(v: &Decision) -> &Vec<election::package::Part> { &v.extent }
    fn _187(v: &Decision) -> &election::roll::Totals { &v.roll }
    fn _188(v: &Decision) -> &election::channels::turnout::Participation { &v.participation }
    fn _189(v: &Decision) -> &Vec<DecisionItem> { &v.items }
    fn _190(v: &Decision) -> &Head { &v.checkpoint }
    const _: fn(&Decision) -> Option<Certificate> = Decision::to_certificate;
    const _: fn(Sources<'_>, &election::package::Agenda, &[election::strike::Strike]) -> Result<Decision, CertificateFault> = Decision::of;
    const _: fn(&Decision, &crypto::ed25519::SigningKey) -> Result<Vec<u8>, election::json::JsonFault> = Decision::sign;
    const _: fn(&Decision, &[u8], &crypto::ed25519::VerifyingKey) -> Vec<CertificateFault> = Decision::faults;
    implements!(Decision: Clone + Eq + From<Certificate> + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _191(v: &DecisionItem) { match v { DecisionItem::Committee(a0) => { let _: &CommitteeResult = a0; }, DecisionItem::Matter(a0) => { let _: &MatterResult = a0; }, DecisionItem::Choice(a0) => { let _: &ChoiceResult = a0; } } }
    const _: for<'r> fn(&'r DecisionItem) -> &'r str = DecisionItem::title;
    const _: fn(&DecisionItem) -> TurnoutByChannel = DecisionItem::turnout;
    const _: for<'r> fn(&'r DecisionItem) -> &'r [OptionTotals] = DecisionItem::options;
    const _: for<'r> fn(&'r DecisionItem) -> &'r [Sentence] = DecisionItem::sentences;
    implements!(DecisionItem: Clone + Eq + From<ItemResult> + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _192(path: String, expected: String, found: String) -> Difference { Difference { path, expected, found } }
    implements!(Difference: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _193(size: u64, root: crypto::hash::Digest) -> Head { Head { size, root } }
    implements!(Head: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _194(title: String, kind: Kind) -> Item { Item { title, kind } }
    implements!(Item: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _195(v: &ItemResult) { match v { ItemResult::Committee(a0) => { let _: &CommitteeResult = a0; }, ItemResult::Matter(a0) => { let _: &MatterResult = a0; } } }
    implements!(ItemResult: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _196(v: &Kind) { match v { Kind::Committee { committee, candidates, each } => { let _: &election::outcome::Committee = committee; let _: &Vec<String> = candidates; let _: &bool = each; }, Kind::Matter { subject } => { let _: &election::outcome::Subject = subject; } } }
    implements!(Kind: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _197(title: String, subject: election::outcome::Subject, majority: election::outcome::Majority, turnout: TurnoutByChannel, options: [OptionTotals; 3], readings: election::outcome::Readings<election::outcome::MatterReading>, sentences: Vec<Sentence>) -> MatterResult { MatterResult { title, subject, majority, turnout, options, readings, sentences } }
    implements!(MatterResult: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _198(name: String, electronic: election::weight::Weight, paper: election::weight::Weight, both: election::weight::Weight) -> OptionTotals { OptionTotals { name, electronic, paper, both } }
    implements!(OptionTotals: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _199<'a>(opening: &'a election::log::opening::Opening, election: &'a election::parameters::Election, items: &'a [Item], rules: &'a election::rules::RuleSet, roll: election::roll::Totals, participation: election::channels::turnout::Participation, people: &'a election::tally::ElectionResult, area: &'a election::tally::ElectionResult, paper: &'a election::paper::Sheet, history: &'a election::log::replay::History, files: std::collections::BTreeMap<String, crypto::hash::Digest>) -> Parts<'a> { Parts { opening, election, items, rules, roll, participation, people, area, paper, history, files } }
    fn _200(title: String, sentences: Vec<Sentence>) -> SecondTallyItem { SecondTallyItem { title, sentences } }
    implements!(SecondTallyItem: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _201(zh: String, en: String) -> Sentence { Sentence { zh, en } }
    implements!(Sentence: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _202<'a>(opening: &'a election::log::opening::Opening, election: &'a election::parameters::Election, rules: &'a election::rules::RuleSet, roll: election::roll::Totals, participation: election::channels::turnout::Participation, people: &'a election::tally::ElectionResult, area: &'a election::tally::ElectionResult, paper: &'a election::paper::Sheet, history: &'a election::log::replay::History, files: std::collections::BTreeMap<String, crypto::hash::Digest>) -> Sources<'a> { Sources { opening, election, rules, roll, participation, people, area, paper, history, files } }
    fn _203<'a>(questions: &'a [election::parameters::Question], participation: &'a election::channels::turnout::Participation, people: &'a election::tally::ElectionResult, area: &'a election::tally::ElectionResult, paper: &'a election::paper::Sheet, blank: election::rules::BlankBallots) -> Totals<'a> { Totals { questions, participation, people, area, paper, blank } }
    fn _204(electronic: election::outcome::Turnout, paper: election::outcome::Turnout, both: election::outcome::Turnout) -> TurnoutByChannel { TurnoutByChannel { electronic, paper, both } }
    implements!(TurnoutByChannel: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(&[u8], &crypto::ed25519::VerifyingKey, &Certificate) -> Result<(), CertificateFault> = check;
    const _: fn(Parts<'_>) -> Result<Certificate, CertificateFault> = expected;
    const _: fn(Parts<'_>, &[election::strike::Strike]) -> Result<Certificate, CertificateFault> = expected_without;
    const _: fn(&[u8], &crypto::ed25519::VerifyingKey, &Certificate) -> Vec<CertificateFault> = faults;
    const _: fn(&[Item], &[ItemResult], election::weight::Weight, election::rules::BlankBallots) -> Result<Vec<SecondTallyItem>, election::outcome::OutcomeFault> = second_tally;
    const _: fn(&[Item], &[ItemResult], &[election::strike::Strike], (election::weight::Weight, election::rules::BlankBallots)) -> Result<Vec<SecondTallyItem>, election::outcome::OutcomeFault> = second_tally_without;
}

mod in_election_channels {
    use yepiao::election::channels::{check as _, line as _, turnout as _};
}

mod in_election_channels_check {
    use super::*;
    use yepiao::election::channels::check::{ChannelsFault, faults};
    fn _205(v: &ChannelsFault) { match v { ChannelsFault::Missing { index } => { let _: &u64 = index; }, ChannelsFault::NoSuchEntry { index } => { let _: &u64 = index; }, ChannelsFault::Channel { index } => { let _: &u64 = index; }, ChannelsFault::Time { index } => { let _: &u64 = index; }, ChannelsFault::Level { index } => { let _: &u64 = index; }, ChannelsFault::Serial { index, other } => { let _: &u64 = index; let _: &u64 = other; } } }
    implements!(ChannelsFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&[election::channels::line::Line], &election::log::replay::History, &[election::rules::Identification]) -> Vec<ChannelsFault> = faults;
}

mod in_election_channels_line {
    use super::*;
    use yepiao::election::channels::line::{Channel, Line, LineFault, LineProblem, MAX_ATTESTORS, MAX_NAME, minute, parse, serial_digest, to_bytes};
    fn _206(v: &Channel) { match v { Channel::Electronic => {}, Channel::Paper => {}, Channel::Assisted => {} } }
    implements!(Channel: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash + utoipa::PartialSchema + utoipa::ToSchema);
    fn _207(index: u64, channel: Channel, level: election::rules::Identification, time: u64, serial_digest: crypto::hash::Digest, attested_by: Vec<String>) -> Line { Line { index, channel, level, time, serial_digest, attested_by } }
    implements!(Line: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _208(line: u64, problem: LineProblem) -> LineFault { LineFault { line, problem } }
    implements!(LineFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _209(v: &LineProblem) { match v { LineProblem::Json(a0) => { let _: &election::json::JsonFault = a0; }, LineProblem::TooLong => {}, LineProblem::NoEnd => {}, LineProblem::Order(a0) => { let _: &u64 = a0; }, LineProblem::Minute => {}, LineProblem::NotAttested => {}, LineProblem::Attestors => {} } }
    implements!(LineProblem: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: usize = MAX_ATTESTORS;
    const _: usize = MAX_NAME;
    const _: fn(u64) -> u64 = minute;
    const _: fn(&[u8]) -> Result<Vec<Line>, LineFault> = parse;
    const _: fn(&[u8; 32], &str, &str) -> crypto::hash::Digest = serial_digest;
    const _: fn(&[Line]) -> Result<Vec<u8>, LineFault> = to_bytes;
}

mod in_election_channels_turnout {
    use super::*;
    use yepiao::election::channels::turnout::{Participation, TurnoutFault, paper_voters};
    fn _210(entitled: election::weight::Weight, took_part: election::weight::Weight, electronic: election::weight::Weight, paper: election::weight::Weight, assisted: election::weight::Weight) -> Participation { Participation { entitled, took_part, electronic, paper, assisted } }
    const _: fn(&election::log::replay::History, &[election::channels::line::Line], &election::credential::CredentialList) -> Result<Participation, TurnoutFault> = Participation::of;
    const _: fn(&[u8]) -> Result<Participation, election::json::JsonFault> = Participation::parse;
    const _: fn(&Participation) -> Result<Vec<u8>, election::json::JsonFault> = Participation::to_bytes;
    const _: fn(&Participation) -> Option<election::weight::Weight> = Participation::ballots;
    implements!(Participation: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _211(v: &TurnoutFault) { match v { TurnoutFault::NotListed { index } => { let _: &u64 = index; }, TurnoutFault::NoLine { index } => { let _: &u64 = index; }, TurnoutFault::Twice { index } => { let _: &u64 = index; }, TurnoutFault::TooLarge => {} } }
    implements!(TurnoutFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&election::log::replay::History, &election::credential::CredentialList) -> Result<Vec<(crypto::group::Encoding, election::weight::Weight)>, TurnoutFault> = paper_voters;
}

mod in_election_count {
    use yepiao::election::count::{Count, NotACount};
    fn _212(a0: u64) -> Count { Count(a0) }
    implements!(Count: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::str::FromStr);
    const _: NotACount = NotACount;
    implements!(NotACount: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
}

mod in_election_credential {
    use super::*;
    use yepiao::election::credential::{Credential, CredentialList, CredentialsFault, NotACredential, PrivateCredential};
    fn _213(point: crypto::group::Point, weight: u64) -> Credential { Credential { point, weight } }
    implements!(Credential: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(&[u8]) -> (CredentialList, Vec<CredentialsFault>) = CredentialList::parse;
    const _: fn(&[(crypto::group::Encoding, u64)]) -> Result<Vec<u8>, election::json::JsonFault> = CredentialList::to_json;
    const _: for<'r> fn(&'r CredentialList) -> &'r [Credential] = CredentialList::entries;
    const _: fn(&CredentialList, &crypto::group::Encoding) -> Option<(usize, Credential)> = CredentialList::find;
    const _: fn(&CredentialList) -> u64 = CredentialList::total_weight;
    implements!(CredentialList: Clone + Default + Send + Sync + std::fmt::Debug);
    fn _214(v: &CredentialsFault) { match v { CredentialsFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, CredentialsFault::TooShort => {}, CredentialsFault::Form { index } => { let _: &usize = index; }, CredentialsFault::Weight { index } => { let _: &usize = index; }, CredentialsFault::Point { index, fault } => { let _: &usize = index; let _: &crypto::group::NotAPoint = fault; }, CredentialsFault::Identity { index } => { let _: &usize = index; }, CredentialsFault::Duplicate { index } => { let _: &usize = index; }, CredentialsFault::TotalTooLarge => {} } }
    implements!(CredentialsFault: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: NotACredential = NotACredential;
    implements!(NotACredential: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&str) -> Result<PrivateCredential, NotACredential> = PrivateCredential::parse;
    fn _215<R: rand_core::CryptoRng + ?Sized>(a0: &mut R) -> PrivateCredential { PrivateCredential::random(a0) }
    const _: for<'r> fn(&'r PrivateCredential) -> &'r str = PrivateCredential::expose;
    const _: fn(&PrivateCredential, &str) -> zeroize::Zeroizing<crypto::group::Scalar> = PrivateCredential::secret;
    implements!(PrivateCredential: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + zeroize::Zeroize);
}

mod in_election_envelope {
    use super::*;
    use yepiao::election::envelope::{EnvelopeCounts, EnvelopeNote, Help, LaterEntry, Representation};
    fn _216(proxy: usize, guardian: usize, help: usize, afterwards: usize) -> EnvelopeCounts { EnvelopeCounts { proxy, guardian, help, afterwards } }
    const _: fn(&[EnvelopeNote]) -> Option<EnvelopeCounts> = EnvelopeCounts::of;
    implements!(EnvelopeCounts: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _217(index: u64, proxy: Option<Representation>, guardian: Option<Representation>, help: Option<Help>, afterwards: Option<LaterEntry>) -> EnvelopeNote { EnvelopeNote { index, proxy, guardian, help, afterwards } }
    implements!(EnvelopeNote: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _218(witnesses: Vec<String>, scans: Vec<crypto::hash::Digest>) -> Help { Help { witnesses, scans } }
    implements!(Help: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _219(received: u64, tellers: Vec<String>) -> LaterEntry { LaterEntry { received, tellers } }
    implements!(LaterEntry: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _220(agent: crypto::hash::Digest, items: Vec<usize>, scans: Vec<crypto::hash::Digest>) -> Representation { Representation { agent, items, scans } }
    implements!(Representation: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
}

mod in_election_jcs {
    use super::*;
    use yepiao::election::jcs::{from_jcs, to_jcs};
    fn _221<T: serde::Serialize + serde::de::DeserializeOwned>(a0: &[u8]) -> Result<T, election::json::JsonFault> { from_jcs(a0) }
    fn _222<T: serde::Serialize>(a0: &T) -> Result<Vec<u8>, election::json::JsonFault> { to_jcs(a0) }
}

mod in_election_json {
    use yepiao::election::json::{JsonFault, from_canonical, from_canonical_secret, to_canonical, to_canonical_secret};
    fn _223(v: &JsonFault) { match v { JsonFault::Shape { path, reason } => { let _: &String = path; let _: &String = reason; }, JsonFault::NotCanonical { at } => { let _: &usize = at; } } }
    implements!(JsonFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _224<T: serde::Serialize + serde::de::DeserializeOwned>(a0: &[u8]) -> Result<T, JsonFault> { from_canonical(a0) }
    fn _225<T: serde::Serialize + serde::de::DeserializeOwned>(a0: &[u8]) -> Result<T, JsonFault> { from_canonical_secret(a0) }
    fn _226<T: serde::Serialize>(a0: &T) -> Result<Vec<u8>, JsonFault> { to_canonical(a0) }
    fn _227<T: serde::Serialize>(a0: &T) -> Result<zeroize::Zeroizing<Vec<u8>>, JsonFault> { to_canonical_secret(a0) }
}

mod in_election_jws {
    use super::*;
    use yepiao::election::jws::{JwsFault, Purpose, key_id, open, sign};
    fn _228(v: &JwsFault) { match v { JwsFault::TooLong(a0) => { let _: &usize = a0; }, JwsFault::Parts => {}, JwsFault::Base64 { part } => { let _: &&'static str = part; }, JwsFault::Header { member } => { let _: &&'static str = member; }, JwsFault::Signature => {}, JwsFault::Json(a0) => { let _: &election::json::JsonFault = a0; } } }
    implements!(JwsFault: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _229(v: &Purpose) { match v { Purpose::Certificate => {}, Purpose::Paper => {} } }
    const _: [Purpose; 2] = Purpose::ALL;
    const _: fn(Purpose) -> &'static str = Purpose::typ;
    const _: fn(Purpose) -> usize = Purpose::max_bytes;
    implements!(Purpose: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    const _: fn(&crypto::ed25519::VerifyingKey) -> String = key_id;
    fn _230<T: serde::Serialize + serde::de::DeserializeOwned>(a0: Purpose, a1: &crypto::ed25519::VerifyingKey, a2: &[u8]) -> Result<T, JwsFault> { open(a0, a1, a2) }
    fn _231<T: serde::Serialize>(a0: Purpose, a1: &crypto::ed25519::SigningKey, a2: &T) -> Result<String, election::json::JsonFault> { sign(a0, a1, a2) }
}

mod in_election_log {
    use yepiao::election::log::{checkpoint as _, closing as _, derive as _, leaf as _, loss as _, note as _, opening as _, receipt as _, replay as _, rules as _, stage as _, tree as _};
}

mod in_election_log_checkpoint {
    use super::*;
    use yepiao::election::log::checkpoint::{Checkpoint, CheckpointFault};
    fn _232(origin: String, size: u64, root: crypto::hash::Digest) -> Checkpoint { Checkpoint { origin, size, root } }
    const _: fn(&Checkpoint, &election::log::note::NoteSigner) -> Result<election::log::note::Note, CheckpointFault> = Checkpoint::sign;
    const _: for<'a> fn(&election::log::note::Note, &election::log::note::NoteKey, &'a [election::log::note::NoteKey]) -> Result<(Checkpoint, Vec<election::log::note::NoteSignature<'a>>), CheckpointFault> = Checkpoint::open;
    const _: fn(&Checkpoint, &[crypto::hash::Digest]) -> Result<(), CheckpointFault> = Checkpoint::agrees_with;
    implements!(Checkpoint: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display);
    fn _233(v: &CheckpointFault) { match v { CheckpointFault::Note(a0) => { let _: &election::log::note::NoteFault = a0; }, CheckpointFault::Form => {}, CheckpointFault::Origin(a0) => { let _: &String = a0; }, CheckpointFault::Shortened { size, length } => { let _: &u64 = size; let _: &u64 = length; }, CheckpointFault::Forked { size } => { let _: &u64 = size; } } }
    implements!(CheckpointFault: Clone + Eq + From<election::log::note::NoteFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
}

mod in_election_log_closing {
    use super::*;
    use yepiao::election::log::closing::{Closing, ClosingFault, ClosingSignature, Statement};
    fn _234(signatures: Vec<ClosingSignature>, statement: String) -> Closing { Closing { signatures, statement } }
    const _: fn(&Statement, Vec<ClosingSignature>) -> Closing = Closing::new;
    const _: fn(&[u8]) -> Result<Closing, ClosingFault> = Closing::parse;
    const _: fn(&Closing) -> Result<Vec<u8>, election::json::JsonFault> = Closing::to_bytes;
    const _: fn(&Closing, &election::trustees::Trustees, &Statement) -> Vec<ClosingFault> = Closing::faults;
    implements!(Closing: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _235(v: &ClosingFault) { match v { ClosingFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, ClosingFault::Statement => {}, ClosingFault::OtherStatement => {}, ClosingFault::Order => {}, ClosingFault::NoSuchTrustee { owner } => { let _: &usize = owner; }, ClosingFault::Signature { owner } => { let _: &usize = owner; }, ClosingFault::Missing { owner } => { let _: &usize = owner; }, ClosingFault::TooFew { item, found, needed } => { let _: &usize = item; let _: &usize = found; let _: &usize = needed; }, ClosingFault::Threshold { item } => { let _: &usize = item; } } }
    implements!(ClosingFault: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _236(challenge: crypto::group::Scalar, owner: u32, response: crypto::group::Scalar) -> ClosingSignature { ClosingSignature { challenge, owner, response } }
    implements!(ClosingSignature: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _237(phi: String, size: u64, root: crypto::hash::Digest, people: crypto::hash::Digest, area: crypto::hash::Digest) -> Statement { Statement { phi, size, root, people, area } }
    const _: fn(&str, &election::log::replay::LoggedSheet, [crypto::hash::Digest; 2]) -> Statement = Statement::new;
    const _: fn(&Statement) -> crypto::hash::Digest = Statement::digest;
    const _: fn(&Statement, u32, &crypto::group::Scalar, &zeroize::Zeroizing<crypto::group::Scalar>) -> ClosingSignature = Statement::sign;
    const _: fn(&Statement, &election::trustees::Trustees, &ClosingSignature) -> Result<(), ClosingFault> = Statement::verify;
    implements!(Statement: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display + std::str::FromStr);
}

mod in_election_log_derive {
    use super::*;
    use yepiao::election::log::derive::{DeriveFault, derive};
    fn _238(v: &DeriveFault) { match v { DeriveFault::Log(a0) => { let _: &election::log::replay::LogFault = a0; }, DeriveFault::OtherOpening => {}, DeriveFault::NotClosed => {}, DeriveFault::NotListed { index } => { let _: &u64 = index; }, DeriveFault::Missing { index } => { let _: &u64 = index; }, DeriveFault::OtherBallot { index } => { let _: &u64 = index; }, DeriveFault::Ballot { index, fault } => { let _: &u64 = index; let _: &election::ballot::BallotFault = fault; }, DeriveFault::Pair(a0) => { let _: &election::pair::PairFault = a0; } } }
    implements!(DeriveFault: From<election::pair::PairFault> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _239<W: std::io::Write>(a0: &election::pair::PairFiles<'_>, a1: crypto::hash::Digest, a2: &election::log::replay::History, a3: impl FnMut(crypto::hash::Digest) -> Option<Vec<u8>>, a4: W, a5: W) -> Result<election::pair::Pair<W>, DeriveFault> { derive(a0, a1, a2, a3, a4, a5) }
}

mod in_election_log_leaf {
    use super::*;
    use yepiao::election::log::leaf::{Entry, Leaf, Nonce, State};
    fn _240(v: &Entry) { match v { Entry::Open { opening, phi } => { let _: &crypto::hash::Digest = opening; let _: &String = phi; }, Entry::Ballot { credential, sha256 } => { let _: &crypto::group::Encoding = credential; let _: &crypto::hash::Digest = sha256; }, Entry::Paper { credential } => { let _: &crypto::group::Encoding = credential; }, Entry::Void { voided, reason, authority } => { let _: &u64 = voided; let _: &String = reason; let _: &String = authority; }, Entry::Extend { until } => { let _: &u64 = until; }, Entry::Close => {}, Entry::Sheet { sha256 } => { let _: &crypto::hash::Digest = sha256; }, Entry::State { state, reason } => { let _: &State = state; let _: &Option<String> = reason; }, Entry::Notice { sha256 } => { let _: &crypto::hash::Digest = sha256; }, Entry::Objection { sha256 } => { let _: &crypto::hash::Digest = sha256; } } }
    implements!(Entry: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _241(index: u64, nonce: Nonce, time: u64, entry: Entry) -> Leaf { Leaf { index, nonce, time, entry } }
    const _: fn(&[u8]) -> Result<Leaf, election::json::JsonFault> = Leaf::parse;
    const _: fn(&Leaf) -> Result<Vec<u8>, election::json::JsonFault> = Leaf::to_bytes;
    const _: fn(&Leaf) -> Result<crypto::hash::Digest, election::json::JsonFault> = Leaf::hash;
    implements!(Leaf: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _242(a0: [u8; 16]) -> Nonce { Nonce(a0) }
    fn _243<R: rand_core::CryptoRng + ?Sized>(a0: &mut R) -> Nonce { Nonce::random(a0) }
    implements!(Nonce: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash);
    fn _244(v: &State) { match v { State::Closed => {}, State::Counted => {}, State::Published => {}, State::Final => {}, State::Filed => {}, State::Cancelled => {} } }
    implements!(State: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash);
}

mod in_election_log_loss {
    use super::*;
    use yepiao::election::log::loss::{Loss, LostVotes};
    fn _245(index: u64, kept: u64, root: crypto::hash::Digest, size: u64) -> Loss { Loss { index, kept, root, size } }
    const _: fn(&Loss) -> crypto::hash::Digest = Loss::digest;
    const _: fn(&Loss, &election::log::receipt::Receipt) -> bool = Loss::explains_receipt;
    const _: fn(&Loss, &election::log::checkpoint::Checkpoint) -> bool = Loss::explains_checkpoint;
    const _: fn(&Loss) -> bool = Loss::is_possible;
    const _: fn(&[u8]) -> Result<Vec<Loss>, election::json::JsonFault> = Loss::parse_all;
    const _: fn(&[Loss]) -> Result<Vec<u8>, election::json::JsonFault> = Loss::to_bytes;
    implements!(Loss: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _246(receipts: usize, uncounted: election::weight::Weight) -> LostVotes { LostVotes { receipts, uncounted } }
    implements!(LostVotes: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
}

mod in_election_log_note {
    use super::*;
    use yepiao::election::log::note::{KeyKind, MAX_NOTE, MAX_SIGNATURES, Note, NoteFault, NoteKey, NoteKeyFault, NoteSignature, NoteSigner};
    fn _247(v: &KeyKind) { match v { KeyKind::Note => {}, KeyKind::Cosignature => {} } }
    implements!(KeyKind: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    const _: usize = MAX_NOTE;
    const _: usize = MAX_SIGNATURES;
    const _: fn(String) -> Result<Note, NoteFault> = Note::new;
    const _: fn(&[u8]) -> Result<Note, NoteFault> = Note::parse;
    const _: for<'r> fn(&'r Note) -> &'r str = Note::text;
    const _: fn(&mut Note, &NoteSigner, u64) = Note::sign;
    const _: for<'a> fn(&Note, &'a [NoteKey]) -> Result<Vec<NoteSignature<'a>>, NoteFault> = Note::verify;
    const _: for<'a> fn(&Note, &'a NoteKey) -> Result<NoteSignature<'a>, NoteFault> = Note::verify_by;
    implements!(Note: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display);
    fn _248(v: &NoteFault) { match v { NoteFault::TooLong => {}, NoteFault::NotText => {}, NoteFault::Form => {}, NoteFault::Signature { number } => { let _: &usize = number; }, NoteFault::TooMany => {}, NoteFault::False { name } => { let _: &String = name; }, NoteFault::Unsigned { name } => { let _: &String = name; } } }
    implements!(NoteFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&str, KeyKind, crypto::ed25519::VerifyingKey) -> Result<NoteKey, NoteKeyFault> = NoteKey::new;
    const _: for<'r> fn(&'r NoteKey) -> &'r str = NoteKey::name;
    const _: fn(&NoteKey) -> KeyKind = NoteKey::kind;
    implements!(NoteKey: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display + std::str::FromStr);
    fn _249(v: &NoteKeyFault) { match v { NoteKeyFault::Name => {}, NoteKeyFault::Form => {}, NoteKeyFault::Id => {}, NoteKeyFault::Key(a0) => { let _: &crypto::ed25519::KeyFault = a0; } } }
    implements!(NoteKeyFault: Clone + Eq + From<crypto::ed25519::KeyFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _250<'a>(key: &'a NoteKey, time: Option<u64>) -> NoteSignature<'a> { NoteSignature { key, time } }
    const _: fn(&str, KeyKind, crypto::ed25519::SigningKey) -> Result<NoteSigner, NoteKeyFault> = NoteSigner::new;
    const _: for<'r> fn(&'r NoteSigner) -> &'r NoteKey = NoteSigner::key;
    implements!(NoteSigner: Send + Sync + std::fmt::Debug);
}

mod in_election_log_opening {
    use super::*;
    use yepiao::election::log::opening::{Cosigner, Credentials, Keys, Maker, Materials, Named, Opening, OpeningFault};
    fn _251(name: String, key: crypto::ed25519::VerifyingKey) -> Cosigner { Cosigner { name, key } }
    implements!(Cosigner: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _252(people: crypto::hash::Digest, area: crypto::hash::Digest, made_by: Maker) -> Credentials { Credentials { people, area, made_by } }
    implements!(Credentials: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _253(log: crypto::ed25519::VerifyingKey, receipt: crypto::ed25519::VerifyingKey, certificate: crypto::ed25519::VerifyingKey, paper: crypto::ed25519::VerifyingKey) -> Keys { Keys { log, receipt, certificate, paper } }
    implements!(Keys: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _254(v: &Maker) { match v { Maker::Authority => {}, Maker::Service => {} } }
    implements!(Maker: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + utoipa::PartialSchema + utoipa::ToSchema);
    fn _255<'a>(election: &'a election::parameters::Election, trustees: crypto::hash::Digest, rules: crypto::hash::Digest, package: crypto::hash::Digest, masked_roll: crypto::hash::Digest, areas: &'a [u64], people: (&'a election::credential::CredentialList, crypto::hash::Digest), area: (&'a election::credential::CredentialList, crypto::hash::Digest)) -> Materials<'a> { Materials { election, trustees, rules, package, masked_roll, areas, people, area } }
    fn _256(v: &Named) { match v { Named::People => {}, Named::Area => {}, Named::Trustees => {}, Named::Rules => {}, Named::Package => {}, Named::MaskedRoll => {} } }
    implements!(Named: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _257(uuid: String, origin: String, credentials: Credentials, trustees: crypto::hash::Digest, rules: crypto::hash::Digest, package: crypto::hash::Digest, masked_roll: crypto::hash::Digest, roll: crypto::hash::Digest, keys: Keys, cosigners: Vec<Cosigner>, closing: election::log::rules::Schedule) -> Opening { Opening { uuid, origin, credentials, trustees, rules, package, masked_roll, roll, keys, cosigners, closing } }
    const _: fn(&[u8]) -> Result<Opening, OpeningFault> = Opening::parse;
    const _: fn(&Opening) -> Result<Vec<u8>, election::json::JsonFault> = Opening::to_bytes;
    const _: fn(&Opening) -> Result<crypto::hash::Digest, election::json::JsonFault> = Opening::digest;
    const _: fn(&Opening) -> Result<String, election::json::JsonFault> = Opening::authority;
    const _: fn(&Opening) -> Result<election::log::note::NoteKey, election::log::note::NoteKeyFault> = Opening::log_key;
    const _: fn(&Opening) -> Result<election::log::note::NoteKey, election::log::note::NoteKeyFault> = Opening::receipt_key;
    const _: fn(&Opening) -> Result<Vec<election::log::note::NoteKey>, election::log::note::NoteKeyFault> = Opening::cosigner_keys;
    const _: fn(&Opening, election::rules::Extension, bool) -> Result<(), OpeningFault> = Opening::check_extension;
    const _: fn(&Opening, &Materials<'_>) -> Vec<OpeningFault> = Opening::faults;
    implements!(Opening: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _258(v: &OpeningFault) { match v { OpeningFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, OpeningFault::NotBound => {}, OpeningFault::Uuid => {}, OpeningFault::Origin => {}, OpeningFault::SameKey => {}, OpeningFault::CosignerName { index } => { let _: &usize = index; }, OpeningFault::Schedule => {}, OpeningFault::Extension => {}, OpeningFault::Digest(a0) => { let _: &Named = a0; }, OpeningFault::NotSorted { list, index } => { let _: &Named = list; let _: &usize = index; }, OpeningFault::NotOne { index } => { let _: &usize = index; }, OpeningFault::OtherPoints => {}, OpeningFault::Voters { credentials, voters } => { let _: &usize = credentials; let _: &usize = voters; }, OpeningFault::Areas => {} } }
    implements!(OpeningFault: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
}

mod in_election_log_receipt {
    use super::*;
    use yepiao::election::log::receipt::{Receipt, ReceiptFault};
    fn _259(origin: String, phi: String, leaf: election::log::leaf::Leaf) -> Receipt { Receipt { origin, phi, leaf } }
    const _: fn(&Receipt, &election::log::note::NoteSigner) -> Result<election::log::note::Note, ReceiptFault> = Receipt::sign;
    const _: fn(&election::log::note::Note, &election::log::note::NoteKey, &str) -> Result<Receipt, ReceiptFault> = Receipt::open;
    const _: fn(&Receipt, &election::log::checkpoint::Checkpoint, &[crypto::hash::Digest]) -> Result<(), ReceiptFault> = Receipt::verify_in;
    const _: fn(&Receipt, &[crypto::hash::Digest]) -> Result<(), ReceiptFault> = Receipt::agrees_with;
    implements!(Receipt: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _260(v: &ReceiptFault) { match v { ReceiptFault::Note(a0) => { let _: &election::log::note::NoteFault = a0; }, ReceiptFault::Form => {}, ReceiptFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, ReceiptFault::NotABallot => {}, ReceiptFault::Differs { line } => { let _: &usize = line; }, ReceiptFault::OtherElection => {}, ReceiptFault::TooEarly { index, size } => { let _: &u64 = index; let _: &u64 = size; }, ReceiptFault::Proof(a0) => { let _: &election::log::tree::ProofFault = a0; }, ReceiptFault::Broken { index } => { let _: &u64 = index; } } }
    implements!(ReceiptFault: Clone + Eq + From<election::json::JsonFault> + From<election::log::note::NoteFault> + From<election::log::tree::ProofFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
}

mod in_election_log_replay {
    use super::*;
    use yepiao::election::log::replay::{Cancellation, Fate, History, LogFault, LogProblem, LoggedBallot, LoggedPaper, LoggedSheet, LoggedVoid, Replay};
    fn _261(index: u64, time: u64, reason: String) -> Cancellation { Cancellation { index, time, reason } }
    implements!(Cancellation: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _262(v: &Fate) { match v { Fate::Counts => {}, Fate::Void(a0) => { let _: &u64 = a0; }, Fate::Replaced(a0) => { let _: &u64 = a0; }, Fate::Paper(a0) => { let _: &u64 = a0; } } }
    implements!(Fate: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    fn _263(leaf_hashes: Vec<crypto::hash::Digest>, opening: Option<(crypto::hash::Digest, String)>, opened: Option<u64>, extended: Option<u64>, ballots: Vec<LoggedBallot>, papers: Vec<LoggedPaper>, voids: Vec<LoggedVoid>, closed: Option<u64>, sheet: Option<LoggedSheet>, states: Vec<(u64, election::log::leaf::State)>, cancelled: Option<Cancellation>, stage: Option<election::log::stage::Stage>, faults: Vec<LogFault>) -> History { History { leaf_hashes, opening, opened, extended, ballots, papers, voids, closed, sheet, states, cancelled, stage, faults } }
    fn _264<'r>(a0: &'r History) -> impl Iterator<Item = &'r LoggedBallot> { History::counting(a0) }
    const _: for<'r> fn(&'r History, u64) -> Option<&'r LoggedBallot> = History::ballot;
    const _: fn(&History) -> Option<election::archive::Timestamp> = History::timestamp;
    implements!(History: Clone + Default + Send + Sync + std::fmt::Debug);
    fn _265(index: u64, problem: LogProblem) -> LogFault { LogFault { index, problem } }
    implements!(LogFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _266(v: &LogProblem) { match v { LogProblem::Json(a0) => { let _: &election::json::JsonFault = a0; }, LogProblem::Index(a0) => { let _: &u64 = a0; }, LogProblem::NotOpen => {}, LogProblem::OpenAgain => {}, LogProblem::AfterClose => {}, LogProblem::AfterCancel => {}, LogProblem::Words { field, fault } => { let _: &&'static str = field; let _: &election::text::TextFault = fault; }, LogProblem::SheetBeforeClose => {}, LogProblem::SheetAgain(a0) => { let _: &u64 = a0; }, LogProblem::OfficialOnly => {}, LogProblem::Late => {}, LogProblem::SameBallot(a0) => { let _: &u64 = a0; }, LogProblem::Revote(a0) => { let _: &u64 = a0; }, LogProblem::BallotAfterPaper(a0) => { let _: &u64 = a0; }, LogProblem::PaperAgain(a0) => { let _: &u64 = a0; }, LogProblem::PaperAfterBallot(a0) => { let _: &u64 = a0; }, LogProblem::NothingToVoid(a0) => { let _: &u64 = a0; }, LogProblem::VoidAgain(a0) => { let _: &u64 = a0; }, LogProblem::Extend => {}, LogProblem::ClosedEarly => {}, LogProblem::Earlier => {}, LogProblem::State(a0) => { let _: &election::log::leaf::State = a0; } } }
    implements!(LogProblem: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _267(index: u64, time: u64, credential: crypto::group::Encoding, sha256: crypto::hash::Digest, fate: Fate) -> LoggedBallot { LoggedBallot { index, time, credential, sha256, fate } }
    const _: fn(&LoggedBallot) -> bool = LoggedBallot::counts;
    implements!(LoggedBallot: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _268(index: u64, time: u64, credential: crypto::group::Encoding) -> LoggedPaper { LoggedPaper { index, time, credential } }
    implements!(LoggedPaper: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _269(sha256: crypto::hash::Digest, size: u64, root: crypto::hash::Digest) -> LoggedSheet { LoggedSheet { sha256, size, root } }
    implements!(LoggedSheet: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _270(index: u64, time: u64, ballot: u64, reason: String, authority: String) -> LoggedVoid { LoggedVoid { index, time, ballot, reason, authority } }
    implements!(LoggedVoid: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(election::log::rules::Rules) -> Replay = Replay::new;
    const _: fn(&Replay) -> usize = Replay::faults;
    const _: for<'r> fn(&'r Replay) -> &'r election::log::tree::Frontier = Replay::tree;
    const _: fn(&mut Replay, &[u8]) = Replay::read;
    const _: fn(&mut Replay, election::log::leaf::Leaf) -> Result<Vec<u8>, LogFault> = Replay::append;
    const _: fn(Replay) -> History = Replay::finish;
    implements!(Replay: Clone + Send + Sync + election::log::stage::Lookup + std::fmt::Debug);
}

mod in_election_log_rules {
    use super::*;
    use yepiao::election::log::rules::{ConflictRule, RevoteRule, Rules, Schedule};
    fn _271(v: &ConflictRule) { match v { ConflictRule::FirstValid => {}, ConflictRule::Paper => {} } }
    implements!(ConflictRule: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    fn _272(v: &RevoteRule) { match v { RevoteRule::No => {}, RevoteRule::Once => {}, RevoteRule::UntilClose => {} } }
    implements!(RevoteRule: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    fn _273(conflict: ConflictRule, revote: RevoteRule, electronic: bool, schedule: Schedule) -> Rules { Rules { conflict, revote, electronic, schedule } }
    const _: fn(&election::rules::Rules, Schedule) -> Rules = Rules::of;
    implements!(Rules: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _274(at: u64, extend_until: Option<u64>) -> Schedule { Schedule { at, extend_until } }
    implements!(Schedule: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
}

mod in_election_log_stage {
    use super::*;
    use yepiao::election::log::stage::{Lookup, Stage, Standing};
    struct _Own275;
    impl Lookup for _Own275 { type Fault = (); fn standing(&mut self, _: &crypto::group::Encoding) -> Result<Standing, Self::Fault> { loop {} } fn same(&mut self, _: &crypto::hash::Digest) -> Result<Option<u64>, Self::Fault> { loop {} } fn void(&mut self, _: u64) -> Result<Option<Option<u64>>, Self::Fault> { loop {} } }
    fn _276(rules: election::log::rules::Rules, size: u64, time: u64, extended: Option<u64>, closed: bool, sheet: Option<u64>, state: Option<election::log::leaf::State>) -> Stage { Stage { rules, size, time, extended, closed, sheet, state } }
    const _: fn(election::log::rules::Rules) -> Stage = Stage::new;
    const _: fn(&Stage) -> u64 = Stage::end;
    fn _277<L: Lookup>(a0: &Stage, a1: &election::log::leaf::Leaf, a2: &mut L) -> Result<Result<(), election::log::replay::LogProblem>, <L as Lookup>::Fault> { Stage::check(a0, a1, a2) }
    const _: fn(&mut Stage, &election::log::leaf::Leaf) = Stage::advance;
    implements!(Stage: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _278(ballots: usize, last: Option<u64>, paper: Option<u64>) -> Standing { Standing { ballots, last, paper } }
    implements!(Standing: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
}

mod in_election_log_tree {
    use super::*;
    use yepiao::election::log::tree::{Frontier, Leaves, ProofFault, consistency_proof, consistency_ranges, inclusion_proof, inclusion_ranges, leaf_hash, root, verify_consistency, verify_inclusion};
    const _: fn(u64, Vec<crypto::hash::Digest>) -> Option<Frontier> = Frontier::of_parts;
    const _: for<'r> fn(&'r Frontier) -> &'r [crypto::hash::Digest] = Frontier::parts;
    const _: fn(&mut Frontier, crypto::hash::Digest) = Frontier::push;
    const _: fn(&Frontier) -> u64 = Frontier::size;
    const _: fn(&Frontier) -> crypto::hash::Digest = Frontier::root;
    implements!(Frontier: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _279(v: &ProofFault) { match v { ProofFault::NoSuchLeaf { index, size } => { let _: &u64 = index; let _: &u64 = size; }, ProofFault::Sizes { old, new } => { let _: &u64 = old; let _: &u64 = new; }, ProofFault::Length => {}, ProofFault::Root => {}, ProofFault::OldRoot => {} } }
    implements!(ProofFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&[crypto::hash::Digest], u64) -> Option<Vec<crypto::hash::Digest>> = consistency_proof;
    const _: fn(u64, u64) -> Option<Vec<Leaves>> = consistency_ranges;
    const _: fn(&[crypto::hash::Digest], u64) -> Option<Vec<crypto::hash::Digest>> = inclusion_proof;
    const _: fn(u64, u64) -> Option<Vec<Leaves>> = inclusion_ranges;
    const _: fn(&[u8]) -> crypto::hash::Digest = leaf_hash;
    const _: fn(&[crypto::hash::Digest]) -> crypto::hash::Digest = root;
    const _: fn((u64, crypto::hash::Digest), (u64, crypto::hash::Digest), &[crypto::hash::Digest]) -> Result<(), ProofFault> = verify_consistency;
    const _: fn(crypto::hash::Digest, u64, u64, &[crypto::hash::Digest], crypto::hash::Digest) -> Result<(), ProofFault> = verify_inclusion;
}

mod in_election_outcome {
    use super::*;
    use yepiao::election::outcome::{Approval, Both, Choice, ChoiceReading, Committee, CommitteeReading, CommitteeVerdict, CommitteeVotes, Disputed, Language, Majority, Matter, MatterReading, MatterVerdict, MatterVotes, OutcomeFault, Readings, Standing, Subject, Tie, Turnout, candidate_sentence, choice_sentences, choose_up_to_is_unreachable, committee_sentence, few_paper_ballots_show_choices, followed_choice, followed_committee, followed_committee_without, followed_matter, least_participation, material_to_candidate, material_to_choice, material_to_matter, matter_sentence, participation_sentence, reading_label, struck_sentence};
    fn _280(standing: Both<Standing>, carried: bool) -> Approval { Approval { standing, carried } }
    implements!(Approval: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash);
    fn _281<T>(people: T, area: T) -> Both<T> { Both { people, area } }
    const _: fn(Both<Standing>) -> bool = Both::reached;
    const _: fn(Both<Standing>) -> bool = Both::exceeded;
    fn _282(v: &Choice) -> &Vec<Matter> { &v.offers }
    fn _283(v: &Choice) -> &election::weight::Weight { &v.abstain }
    fn _284(v: &Choice) -> &Readings<ChoiceReading> { &v.readings }
    const _: fn(Majority, Option<election::rules::Ranking>, Turnout, &[election::weight::Weight], election::rules::BlankBallots) -> Result<Choice, OutcomeFault> = Choice::decide;
    implements!(Choice: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _285(v: &ChoiceReading) -> &election::weight::Weight { &v.took_part }
    fn _286(v: &ChoiceReading) -> &Both<Standing> { &v.participation }
    fn _287(v: &ChoiceReading) -> &Vec<Approval> { &v.approvals }
    fn _288(v: &ChoiceReading) -> &MatterVerdict { &v.verdict }
    fn _289(v: &ChoiceReading) -> &Option<usize> { &v.winner }
    fn _290(v: &ChoiceReading) -> &Vec<usize> { &v.run_off }
    implements!(ChoiceReading: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _291(seats: usize, least: usize, alternates: usize, ranking: election::rules::Ranking, blank: election::rules::BlankBallots) -> Committee { Committee { seats, least, alternates, ranking, blank } }
    const _: fn(&Committee, &CommitteeVotes) -> Result<Readings<CommitteeReading>, OutcomeFault> = Committee::decide;
    const _: fn(&Committee, &CommitteeVotes, &[usize]) -> Result<Readings<CommitteeReading>, OutcomeFault> = Committee::decide_without;
    implements!(Committee: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _292(took_part: election::weight::Weight, participation: Both<Standing>, approvals: Vec<Approval>, elected: Vec<usize>, alternates: Vec<usize>, ties: Vec<Tie>, verdict: CommitteeVerdict) -> CommitteeReading { CommitteeReading { took_part, participation, approvals, elected, alternates, ties, verdict } }
    implements!(CommitteeReading: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _293(v: &CommitteeVerdict) { match v { CommitteeVerdict::TooFewTookPart => {}, CommitteeVerdict::TooFewElected => {}, CommitteeVerdict::Tied => {}, CommitteeVerdict::SeatsEmpty => {}, CommitteeVerdict::Complete => {} } }
    implements!(CommitteeVerdict: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash + utoipa::PartialSchema + utoipa::ToSchema);
    fn _294(turnout: Turnout, favour: Vec<election::weight::Weight>) -> CommitteeVotes { CommitteeVotes { turnout, favour } }
    const _: fn(&CommitteeVotes, &CommitteeVotes) -> Result<CommitteeVotes, OutcomeFault> = CommitteeVotes::with_paper;
    implements!(CommitteeVotes: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _295(removed: election::weight::Weight, added: election::weight::Weight) -> Disputed { Disputed { removed, added } }
    implements!(Disputed: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _296(v: &Language) { match v { Language::Chinese => {}, Language::English => {} } }
    implements!(Language: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash);
    fn _297(v: &Majority) { match v { Majority::Ordinary => {}, Majority::Special => {} } }
    const _: fn(Majority, election::weight::Weight, election::weight::Weight) -> Approval = Majority::approval;
    implements!(Majority: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash + utoipa::PartialSchema + utoipa::ToSchema);
    fn _298(majority: Majority, votes: MatterVotes, readings: Readings<MatterReading>) -> Matter { Matter { majority, votes, readings } }
    const _: fn(Majority, MatterVotes, election::rules::BlankBallots) -> Result<Matter, OutcomeFault> = Matter::decide;
    implements!(Matter: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _299(took_part: election::weight::Weight, participation: Both<Standing>, approval: Approval, verdict: MatterVerdict) -> MatterReading { MatterReading { took_part, participation, approval, verdict } }
    implements!(MatterReading: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _300(v: &MatterVerdict) { match v { MatterVerdict::TooFewTookPart => {}, MatterVerdict::Carried => {}, MatterVerdict::Rejected => {}, MatterVerdict::NoDecision => {} } }
    implements!(MatterVerdict: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash + utoipa::PartialSchema + utoipa::ToSchema);
    fn _301(turnout: Turnout, favour: election::weight::Weight, against: election::weight::Weight, abstain: election::weight::Weight) -> MatterVotes { MatterVotes { turnout, favour, against, abstain } }
    const _: fn(MatterVotes, MatterVotes) -> Result<MatterVotes, OutcomeFault> = MatterVotes::with_paper;
    implements!(MatterVotes: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _302(v: &OutcomeFault) { match v { OutcomeFault::TooLarge => {}, OutcomeFault::MoreThanRoll => {}, OutcomeFault::OptionsDiffer => {}, OutcomeFault::MoreThanBallots(a0) => { let _: &usize = a0; }, OutcomeFault::OtherItem => {}, OutcomeFault::Seats => {} } }
    implements!(OutcomeFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _303<T>(by_rule: T, otherwise: T) -> Readings<T> { Readings { by_rule, otherwise } }
    fn _304(v: &Standing) { match v { Standing::Below => {}, Standing::Exactly => {}, Standing::Above => {} } }
    implements!(Standing: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash);
    fn _305(v: &Subject) { match v { Subject::RulesOfProcedure => {}, Subject::ManagementRules => {}, Subject::Committee => {}, Subject::PropertyCompany => {}, Subject::UseOfFund => {}, Subject::RaisingOfFund => {}, Subject::Rebuilding => {}, Subject::CommonParts => {}, Subject::OtherMajor => {} } }
    const _: fn(Subject) -> Majority = Subject::majority;
    implements!(Subject: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash + utoipa::PartialSchema + utoipa::ToSchema);
    fn _306(candidates: Vec<usize>, seats: usize, alternates: usize) -> Tie { Tie { candidates, seats, alternates } }
    implements!(Tie: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _307(total: election::weight::Weight, valid: election::weight::Weight, blank: election::weight::Weight, invalid: election::weight::Weight) -> Turnout { Turnout { total, valid, blank, invalid } }
    const _: fn(&Turnout, election::rules::BlankBallots) -> Result<election::weight::Weight, OutcomeFault> = Turnout::took_part;
    const _: fn(Turnout, Turnout) -> Result<Turnout, OutcomeFault> = Turnout::with_paper;
    implements!(Turnout: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(Language, &str, election::weight::Weight, &CommitteeReading, usize) -> String = candidate_sentence;
    const _: fn(Language, &str, Majority, &[(&str, election::weight::Weight)], &ChoiceReading) -> Vec<String> = choice_sentences;
    const _: fn(usize, usize) -> bool = choose_up_to_is_unreachable;
    const _: fn(Language, usize, &CommitteeReading) -> String = committee_sentence;
    const _: fn(u64) -> bool = few_paper_ballots_show_choices;
    const _: fn(&Choice, election::weight::Weight) -> Result<Option<(Vec<election::weight::Weight>, ChoiceReading)>, OutcomeFault> = followed_choice;
    const _: fn(&Committee, &CommitteeVotes, election::weight::Weight) -> Result<(CommitteeVotes, CommitteeReading), OutcomeFault> = followed_committee;
    const _: fn(&Committee, &CommitteeVotes, &[usize], election::weight::Weight) -> Result<(CommitteeVotes, CommitteeReading), OutcomeFault> = followed_committee_without;
    const _: fn(&Matter, election::weight::Weight) -> Result<Option<(MatterVotes, MatterReading)>, OutcomeFault> = followed_matter;
    const _: fn(election::weight::Weight) -> election::weight::Weight = least_participation;
    const _: fn(&Committee, &CommitteeVotes, &CommitteeReading, usize, Disputed) -> Result<bool, OutcomeFault> = material_to_candidate;
    const _: fn(&Choice, Disputed) -> Result<bool, OutcomeFault> = material_to_choice;
    const _: fn(&Matter, Disputed) -> Result<bool, OutcomeFault> = material_to_matter;
    const _: fn(Language, &str, Majority, election::weight::Weight, &MatterReading) -> String = matter_sentence;
    const _: fn(Language, election::weight::Weight, election::weight::Weight) -> String = participation_sentence;
    const _: fn(Language, Option<election::rules::BlankBallots>) -> &'static str = reading_label;
    const _: fn(Language, election::weight::Weight, &CommitteeReading, &election::strike::Strike) -> String = struck_sentence;
}

mod in_election_package {
    use super::*;
    use yepiao::election::package::{Agenda, AgendaFault, AgendaItem, AgendaMatter, AgendaProblem, Annex, Candidate, ChoiceItem, CommitteeItem, CommitteeVote, Item, MAX_BYTES, MatterItem, Offer, Package, PackageFault, PackageProblem, Part, Scope, Warning, agenda_warnings, ask as _, candidates_digest, extent_covers, extent_label, may_have_extent, warnings};
    fn _308(version: u32, community: String, title: String, text: String, items: Vec<AgendaItem>, rules: crypto::hash::Digest, roll: crypto::hash::Digest, extent: Vec<Part>, annexes: Vec<Annex>, follows: Option<String>) -> Agenda { Agenda { version, community, title, text, items, rules, roll, extent, annexes, follows } }
    const _: fn(&[u8]) -> Result<Agenda, AgendaFault> = Agenda::parse;
    const _: fn(&Agenda) -> Result<Vec<u8>, AgendaFault> = Agenda::to_bytes;
    const _: fn(&Agenda) -> Result<crypto::hash::Digest, AgendaFault> = Agenda::digest;
    const _: fn(&Agenda) -> Result<Option<crypto::hash::Digest>, election::json::JsonFault> = Agenda::candidates_digest;
    const _: fn(&Agenda) -> Result<(), AgendaFault> = Agenda::check;
    const _: fn(&Agenda, &election::rules::RuleSet) -> Result<(), AgendaFault> = Agenda::check_draft;
    const _: fn(&Agenda, &election::rules::RuleSet) -> Result<(), AgendaFault> = Agenda::check_rules;
    const _: fn(&Agenda, &election::rules::RuleSet, usize) -> Result<(), AgendaFault> = Agenda::check_households;
    const _: fn(&Agenda) -> bool = Agenda::has_election;
    const _: fn(&Agenda, &election::log::opening::Opening, &election::rules::RuleSet, &election::parameters::Parameters) -> Vec<AgendaFault> = Agenda::faults;
    const _: fn(&Agenda) -> u32 = Agenda::least_version;
    const _: fn(&Agenda, &election::roll::UnitAddress) -> bool = Agenda::covers;
    fn _309<'r>(a0: &'r Agenda) -> impl Iterator<Item = &'r Annex> { Agenda::all_annexes(a0) }
    const _: fn(&Agenda) -> Option<Package> = Agenda::to_package;
    const _: fn(&Agenda) -> Vec<(election::package::ask::AgendaTopic, election::parameters::Question)> = Agenda::asked;
    const _: fn(&Agenda) -> Vec<election::parameters::Question> = Agenda::questions;
    const _: fn(&Agenda) -> Vec<Warning> = Agenda::warnings;
    implements!(Agenda: Clone + Eq + From<&'static Package> + From<Package> + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _310(v: &AgendaFault) { match v { AgendaFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, AgendaFault::At { path, problem } => { let _: &String = path; let _: &AgendaProblem = problem; } } }
    implements!(AgendaFault: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _311(v: &AgendaItem) { match v { AgendaItem::Committee(a0) => { let _: &CommitteeItem = a0; }, AgendaItem::Matter(a0) => { let _: &AgendaMatter = a0; }, AgendaItem::Choice(a0) => { let _: &ChoiceItem = a0; } } }
    const _: for<'r> fn(&'r AgendaItem) -> &'r str = AgendaItem::title;
    const _: for<'r> fn(&'r AgendaItem) -> &'r str = AgendaItem::text;
    const _: fn(&AgendaItem) -> election::outcome::Subject = AgendaItem::subject;
    const _: for<'r> fn(&'r AgendaItem) -> Vec<&'r Annex> = AgendaItem::annexes;
    const _: fn(&AgendaItem) -> Option<Item> = AgendaItem::to_item;
    implements!(AgendaItem: Clone + Eq + From<Item> + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _312(subject: election::outcome::Subject, title: String, text: String, amount: Option<u64>, annexes: Vec<Annex>) -> AgendaMatter { AgendaMatter { subject, title, text, amount, annexes } }
    implements!(AgendaMatter: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _313(v: &AgendaProblem) { match v { AgendaProblem::Package(a0) => { let _: &PackageProblem = a0; }, AgendaProblem::NeedsVersion2 => {}, AgendaProblem::NeedlessVersion2 => {}, AgendaProblem::Offers => {}, AgendaProblem::Cells => {}, AgendaProblem::ReservedName => {}, AgendaProblem::CommitteeAsChoice => {}, AgendaProblem::Amount => {}, AgendaProblem::EmptyAnnex => {}, AgendaProblem::Overlap => {}, AgendaProblem::WholeEstateOnly => {}, AgendaProblem::Follows => {}, AgendaProblem::OutsideExtent => {} } }
    const _: fn(&AgendaProblem) -> &'static str = AgendaProblem::code;
    const _: fn(&AgendaProblem) -> [String; 2] = AgendaProblem::words;
    implements!(AgendaProblem: Clone + Eq + From<PackageProblem> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _314(title: String, sha256: crypto::hash::Digest, bytes: u64) -> Annex { Annex { title, sha256, bytes } }
    implements!(Annex: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _315(name: String, building: String, age_band: String, political_status: Option<String>, occupation: Option<String>, resume: String, plans: String, photo: Option<crypto::hash::Digest>) -> Candidate { Candidate { name, building, age_band, political_status, occupation, resume, plans, photo } }
    implements!(Candidate: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _316(subject: election::outcome::Subject, title: String, text: String, annexes: Vec<Annex>, columns: Vec<String>, offers: Vec<Offer>) -> ChoiceItem { ChoiceItem { subject, title, text, annexes, columns, offers } }
    const _: fn(&ChoiceItem) -> Vec<String> = ChoiceItem::answers;
    implements!(ChoiceItem: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _317(title: String, text: String, scope: Scope, seats: u16, alternates: u16, vote: CommitteeVote, candidates: Vec<Candidate>) -> CommitteeItem { CommitteeItem { title, text, scope, seats, alternates, vote, candidates } }
    const _: fn(&CommitteeItem) -> Vec<String> = CommitteeItem::labels;
    const _: fn(&CommitteeItem, &election::rules::Rules) -> election::outcome::Committee = CommitteeItem::committee;
    implements!(CommitteeItem: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _318(v: &CommitteeVote) { match v { CommitteeVote::UpToSeats => {}, CommitteeVote::Each => {} } }
    implements!(CommitteeVote: Clone + Copy + Eq + From<election::rules::CandidateVote> + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + utoipa::PartialSchema + utoipa::ToSchema);
    fn _319(v: &Item) { match v { Item::Committee(a0) => { let _: &CommitteeItem = a0; }, Item::Matter(a0) => { let _: &MatterItem = a0; } } }
    implements!(Item: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: usize = MAX_BYTES;
    fn _320(subject: election::outcome::Subject, title: String, text: String) -> MatterItem { MatterItem { subject, title, text } }
    implements!(MatterItem: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _321(name: String, cells: Vec<String>, amount: Option<u64>, annexes: Vec<Annex>) -> Offer { Offer { name, cells, amount, annexes } }
    implements!(Offer: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _322(version: u32, community: String, title: String, text: String, items: Vec<Item>, rules: crypto::hash::Digest, roll: crypto::hash::Digest) -> Package { Package { version, community, title, text, items, rules, roll } }
    const _: fn(&Package) -> Vec<(election::package::ask::QuestionTopic, election::parameters::Question)> = Package::asked;
    const _: fn(&Package) -> Vec<election::parameters::Question> = Package::questions;
    const _: fn(&Package) -> Vec<Warning> = Package::warnings;
    const _: fn(&[u8]) -> Result<Package, PackageFault> = Package::parse;
    const _: fn(&Package) -> Result<Vec<u8>, PackageFault> = Package::to_bytes;
    const _: fn(&Package) -> Result<crypto::hash::Digest, PackageFault> = Package::digest;
    const _: fn(&Package) -> Result<Option<crypto::hash::Digest>, election::json::JsonFault> = Package::candidates_digest;
    const _: fn(&Package) -> Result<(), PackageFault> = Package::check;
    const _: fn(&Package, &election::rules::RuleSet) -> Result<(), PackageFault> = Package::check_draft;
    const _: fn(&Package, &election::rules::RuleSet) -> Result<(), PackageFault> = Package::check_rules;
    const _: fn(&Package, &election::rules::RuleSet, usize) -> Result<(), PackageFault> = Package::check_households;
    const _: fn(&Package) -> bool = Package::has_election;
    const _: fn(&Package, &election::log::opening::Opening, &election::rules::RuleSet, &election::parameters::Parameters) -> Vec<PackageFault> = Package::faults;
    implements!(Package: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _323(v: &PackageFault) { match v { PackageFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, PackageFault::At { path, problem } => { let _: &String = path; let _: &PackageProblem = problem; } } }
    implements!(PackageFault: Clone + Eq + From<AgendaFault> + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _324(v: &PackageProblem) { match v { PackageProblem::Version(a0) => { let _: &u32 = a0; }, PackageProblem::TooLong(a0) => { let _: &usize = a0; }, PackageProblem::Text(a0) => { let _: &election::text::TextFault = a0; }, PackageProblem::Count { count, most } => { let _: &usize = count; let _: &usize = most; }, PackageProblem::SameAs(a0) => { let _: &usize = a0; }, PackageProblem::CommitteeAsMatter => {}, PackageProblem::NoSeats => {}, PackageProblem::BallotTooLarge => {}, PackageProblem::OtherRules => {}, PackageProblem::Seats(a0) => { let _: &u16 = a0; }, PackageProblem::NotSmall { seats, households, most } => { let _: &u16 = seats; let _: &usize = households; let _: &u16 = most; }, PackageProblem::Alternates { given, most } => { let _: &u16 = given; let _: &usize = most; }, PackageProblem::OtherVote => {}, PackageProblem::Question(a0) => { let _: &usize = a0; }, PackageProblem::Differs(a0) => { let _: &&'static str = a0; } } }
    const _: fn(&PackageProblem) -> &'static str = PackageProblem::code;
    const _: fn(&PackageProblem) -> [String; 2] = PackageProblem::words;
    implements!(PackageProblem: Clone + Eq + From<election::text::TextFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _325(building: String, stair: Option<String>) -> Part { Part { building, stair } }
    const _: fn(&Part, &election::roll::UnitAddress) -> bool = Part::covers;
    const _: fn(&Part) -> String = Part::label;
    implements!(Part: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _326(v: &Scope) { match v { Scope::Whole => {}, Scope::Vacancies => {} } }
    implements!(Scope: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _327(v: &Warning) { match v { Warning::Unreachable { item, candidates, seats } => { let _: &usize = item; let _: &usize = candidates; let _: &usize = seats; }, Warning::FewerThanSeats { item, candidates, seats } => { let _: &usize = item; let _: &usize = candidates; let _: &usize = seats; }, Warning::NoChoice { item } => { let _: &usize = item; } } }
    const _: fn(Warning) -> &'static str = Warning::code;
    const _: fn(Warning, election::outcome::Language) -> String = Warning::words;
    implements!(Warning: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: fn(&[AgendaItem]) -> Vec<Warning> = agenda_warnings;
    const _: fn(&[&[Candidate]]) -> Result<crypto::hash::Digest, election::json::JsonFault> = candidates_digest;
    const _: fn(&[Part], &election::roll::UnitAddress) -> bool = extent_covers;
    const _: fn(&[Part]) -> String = extent_label;
    const _: fn(election::outcome::Subject) -> bool = may_have_extent;
    const _: fn(&[Item]) -> Vec<Warning> = warnings;
}

mod in_election_package_ask {
    use yepiao::election::package::ask::{AgendaTopic, FAVOUR_AGAINST_ABSTAIN, NONE_ABSTAIN, QuestionTopic};
    fn _328(v: &AgendaTopic) { match v { AgendaTopic::Committee { item } => { let _: &usize = item; }, AgendaTopic::Candidate { item, candidate } => { let _: &usize = item; let _: &usize = candidate; }, AgendaTopic::Matter { item } => { let _: &usize = item; }, AgendaTopic::Choice { item } => { let _: &usize = item; } } }
    implements!(AgendaTopic: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: [&str; 3] = FAVOUR_AGAINST_ABSTAIN;
    const _: [&str; 2] = NONE_ABSTAIN;
    fn _329(v: &QuestionTopic) { match v { QuestionTopic::Committee { item } => { let _: &usize = item; }, QuestionTopic::Candidate { item, candidate } => { let _: &usize = item; let _: &usize = candidate; }, QuestionTopic::Matter { item } => { let _: &usize = item; } } }
    implements!(QuestionTopic: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
}

mod in_election_pair {
    use super::*;
    use yepiao::election::pair::{Pair, PairFault, PairFiles};
    fn _330<W: std::io::Write>(a0: W, a1: W, a2: election::archive::Timestamp, a3: &PairFiles<'_>) -> Result<Pair<W>, PairFault> { Pair::create(a0, a1, a2, a3) }
    fn _331<W: std::io::Write>(a0: &mut Pair<W>, a1: &[u8], a2: election::ballot::CheckedBallot) -> Result<(), PairFault> { Pair::ballot(a0, a1, a2) }
    fn _332<W: std::io::Write>(a0: &mut Pair<W>) { Pair::settle(a0) }
    fn _333<'r, W: std::io::Write>(a0: &'r mut Pair<W>) -> Result<[&'r [Vec<crypto::elgamal::Ciphertext>]; 2], PairFault> { Pair::close(a0) }
    fn _334<'r, W: std::io::Write>(a0: &'r Pair<W>) -> [&'r [Vec<crypto::elgamal::Ciphertext>]; 2] { Pair::tallies(a0) }
    fn _335<W: std::io::Write>(a0: &Pair<W>) -> Option<[crypto::hash::Digest; 2]> { Pair::tally_events(a0) }
    fn _336<'r, W: std::io::Write>(a0: &'r Pair<W>) -> &'r election::parameters::Election { Pair::election(a0) }
    fn _337<W: std::io::Write>(a0: &Pair<W>, a1: &crypto::group::Encoding) -> bool { Pair::lists(a0, a1) }
    fn _338<W: std::io::Write>(a0: &mut Pair<W>, a1: usize, a2: &election::tally::PartialDecryption, a3: &election::tally::PartialDecryption) -> Result<(), PairFault> { Pair::share(a0, a1, a2, a3) }
    fn _339<W: std::io::Write>(a0: &mut Pair<W>) -> Result<[election::tally::ElectionResult; 2], PairFault> { Pair::result(a0) }
    fn _340<W: std::io::Write>(a0: Pair<W>) -> [W; 2] { Pair::into_inner(a0) }
    fn _341(v: &PairFault) { match v { PairFault::Write(a0) => { let _: &election::archive::WriteError = a0; }, PairFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, PairFault::Parameters(a0) => { let _: &election::parameters::ParametersFault = a0; }, PairFault::Setup => {}, PairFault::NotListed(a0) => { let _: &crypto::group::Encoding = a0; }, PairFault::Unchecked => {}, PairFault::Copy => {}, PairFault::Uneven => {}, PairFault::Trustee(a0) => { let _: &usize = a0; }, PairFault::Share(a0) => { let _: &election::tally::ShareFault = a0; }, PairFault::Quorum(a0) => { let _: &election::tally::QuorumFault = a0; }, PairFault::TooLarge => {} } }
    implements!(PairFault: From<election::archive::WriteError> + From<election::json::JsonFault> + From<election::parameters::ParametersFault> + From<election::tally::QuorumFault> + From<election::tally::ShareFault> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _342<'a>(election: &'a [u8], trustees: &'a [u8], people: &'a [u8], area: &'a [u8]) -> PairFiles<'a> { PairFiles { election, trustees, people, area } }
}

mod in_election_paper {
    use super::*;
    use yepiao::election::paper::{Counting, Pile, QuestionTotals, Serials, Sheet, Teller, check as _, differences};
    fn _343(tellers: [Teller; 2], scan: crypto::hash::Digest) -> Counting { Counting { tellers, scan } }
    implements!(Counting: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _344(unused: u64, valid: u64, void: u64, duplicate: u64) -> Pile { Pile { unused, valid, void, duplicate } }
    const _: fn(&Pile, &Serials) -> Vec<&'static str> = Pile::unbalanced;
    implements!(Pile: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _345(options: Vec<election::weight::Weight>, valid: election::weight::Weight, blank: election::weight::Weight, invalid: election::weight::Weight) -> QuestionTotals { QuestionTotals { options, valid, blank, invalid } }
    implements!(QuestionTotals: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _346(printed: u64, issued: u64, unused: u64, returned: u64, outstanding: u64, valid: u64, void: u64, duplicate: u64) -> Serials { Serials { printed, issued, unused, returned, outstanding, valid, void, duplicate } }
    implements!(Serials: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _347(phi: String, serials: Serials, counting: Option<Counting>, questions: Vec<QuestionTotals>) -> Sheet { Sheet { phi, serials, counting, questions } }
    fn _348(a0: &str, a1: impl IntoIterator<Item = usize>) -> Sheet { Sheet::empty(a0, a1) }
    const _: fn(&Sheet, &crypto::ed25519::SigningKey) -> Result<Vec<u8>, election::json::JsonFault> = Sheet::sign;
    const _: fn(&[u8], &crypto::ed25519::VerifyingKey) -> Result<Sheet, election::jws::JwsFault> = Sheet::open;
    const _: fn(&Sheet) -> bool = Sheet::shows_choices;
    implements!(Sheet: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _349(name: String, entered: u64) -> Teller { Teller { name, entered } }
    implements!(Teller: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(&[QuestionTotals], &[QuestionTotals]) -> Vec<String> = differences;
}

mod in_election_paper_check {
    use super::*;
    use yepiao::election::paper::check::{MAX_NAME, PaperFault, counted, faults};
    const _: usize = MAX_NAME;
    fn _350(v: &PaperFault) { match v { PaperFault::NotLogged => {}, PaperFault::OtherSheet => {}, PaperFault::OtherElection => {}, PaperFault::Printed => {}, PaperFault::Issued => {}, PaperFault::Returned => {}, PaperFault::Voters { valid, logged } => { let _: &u64 = valid; let _: &u64 = logged; }, PaperFault::NoTellers => {}, PaperFault::Tellers => {}, PaperFault::Early { teller } => { let _: &usize = teller; }, PaperFault::Shape => {}, PaperFault::NotAll { question } => { let _: &usize = question; }, PaperFault::Impossible { question, field } => { let _: &usize = question; let _: &String = field; }, PaperFault::MoreThanValid { question, answer } => { let _: &usize = question; let _: &usize = answer; }, PaperFault::Choices { question, min, max } => { let _: &usize = question; let _: &u32 = min; let _: &u32 = max; } } }
    implements!(PaperFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&[election::paper::QuestionTotals], &[election::parameters::Question], &[u64]) -> Vec<PaperFault> = counted;
    const _: fn(&election::paper::Sheet, &[u8], &election::parameters::Election, &election::log::replay::History, &[u64]) -> Vec<PaperFault> = faults;
}

mod in_election_parameters {
    use super::*;
    use yepiao::election::parameters::{Election, MAX_BALLOT, Parameters, ParametersFault, Question};
    const _: fn(&[u8]) -> Result<Election, ParametersFault> = Election::parse;
    const _: for<'r> fn(&'r Election) -> &'r Parameters = Election::parameters;
    const _: fn(&Election) -> crypto::hash::Digest = Election::fingerprint;
    const _: for<'r> fn(&'r Election) -> &'r str = Election::phi;
    const _: for<'r> fn(&'r Election) -> &'r crypto::group::PublicBase = Election::public_key;
    implements!(Election: Send + Sync);
    const _: u64 = MAX_BALLOT;
    fn _351(version: u32, description: String, name: String, group: String, public_key: crypto::group::Encoding, questions: Vec<Question>, uuid: String, administrator: Option<String>, credential_authority: Option<String>, language: Option<(String, String)>) -> Parameters { Parameters { version, description, name, group, public_key, questions, uuid, administrator, credential_authority, language } }
    implements!(Parameters: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _352(v: &ParametersFault) { match v { ParametersFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, ParametersFault::Version(a0) => { let _: &u32 = a0; }, ParametersFault::Group(a0) => { let _: &String = a0; }, ParametersFault::Uuid => {}, ParametersFault::PublicKey(a0) => { let _: &crypto::group::NotAPoint = a0; }, ParametersFault::PublicKeyIdentity => {}, ParametersFault::TooLarge(a0) => { let _: &u64 = a0; }, ParametersFault::MinAboveMax(a0) => { let _: &usize = a0; } } }
    implements!(ParametersFault: Clone + Eq + From<crypto::group::NotAPoint> + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _353(answers: Vec<String>, blank: Option<bool>, min: u32, max: u32, question: String) -> Question { Question { answers, blank, min, max, question } }
    const _: fn(&Question) -> bool = Question::allows_blank;
    const _: fn(&Question) -> usize = Question::ciphertexts;
    const _: fn(&Question) -> u64 = Question::overall_branches;
    implements!(Question: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
}

mod in_election_participants {
    use yepiao::election::participants::{ceremony as _, custody as _, registrar as _};
}

mod in_election_participants_ceremony {
    use super::*;
    use yepiao::election::participants::ceremony::{AssembledKey, CeremonyFault, Certificates, EnvelopeFault, Member, MemberSeed, MessageFault, NotASeed, NotASingleKey, OpenFault, Participant, Polynomials, Shape, ShapeFault, Share, SingleKey};
    fn _354(joint: election::trustees::Pedersen, shares: Vec<String>) -> AssembledKey { AssembledKey { joint, shares } }
    implements!(AssembledKey: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _355(v: &CeremonyFault) { match v { CeremonyFault::Shape(a0) => { let _: &election::shape::ShapeFault = a0; }, CeremonyFault::NoMember(a0) => { let _: &usize = a0; }, CeremonyFault::Count { found, expected } => { let _: &usize = found; let _: &usize = expected; }, CeremonyFault::NotAmong => {}, CeremonyFault::Administrator(a0) => { let _: &election::json::JsonFault = a0; }, CeremonyFault::Write(a0) => { let _: &election::json::JsonFault = a0; }, CeremonyFault::Member { member, fault } => { let _: &usize = member; let _: &MessageFault = fault; } } }
    implements!(CeremonyFault: Clone + Eq + From<election::json::JsonFault> + From<election::shape::ShapeFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _356<B: AsRef<[u8]>>(a0: election::shape::Shape, a1: &[B]) -> Result<Certificates, CeremonyFault> { Certificates::read(a0, a1) }
    fn _357<'o>(a0: election::shape::Shape, a1: usize, a2: &[u8], a3: impl IntoIterator<Item = (usize, &'o [u8])>) -> Result<(), CeremonyFault> { Certificates::admit(a0, a1, a2, a3) }
    const _: fn(&Certificates) -> election::shape::Shape = Certificates::shape;
    const _: for<'a> fn(&'a Certificates, &'a Member) -> Result<Participant<'a>, CeremonyFault> = Certificates::participant;
    const _: fn(&Certificates, usize, &[u8]) -> Result<(), CeremonyFault> = Certificates::admit_polynomial;
    implements!(Certificates: Send + Sync);
    fn _358(v: &EnvelopeFault) { match v { EnvelopeFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, EnvelopeFault::Encrypted(a0) => { let _: &crypto::channel::EncryptedFault = a0; }, EnvelopeFault::Content => {}, EnvelopeFault::Recipient => {}, EnvelopeFault::Signature => {} } }
    implements!(EnvelopeFault: Clone + Eq + From<crypto::channel::EncryptedFault> + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&MemberSeed) -> Member = Member::new;
    const _: fn(&Member, &[u8], &election::trustees::Pedersen) -> Result<Share, OpenFault> = Member::open;
    fn _359<R: rand_core::CryptoRng + ?Sized>(a0: &Member, a1: election::shape::Shape, a2: usize, a3: &mut R) -> Result<String, CeremonyFault> { Member::certify(a0, a1, a2, a3) }
    implements!(Member: Send + Sync + std::fmt::Debug);
    const _: fn(&str) -> Result<MemberSeed, NotASeed> = MemberSeed::parse;
    fn _360<R: rand_core::CryptoRng + ?Sized>(a0: &mut R) -> MemberSeed { MemberSeed::random(a0) }
    const _: for<'r> fn(&'r MemberSeed) -> &'r str = MemberSeed::expose;
    implements!(MemberSeed: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + zeroize::Zeroize);
    fn _361(v: &MessageFault) { match v { MessageFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, MessageFault::Context => {}, MessageFault::Key { key, fault } => { let _: &&'static str = key; let _: &crypto::group::NotAPoint = fault; }, MessageFault::KeyIdentity(a0) => { let _: &&'static str = a0; }, MessageFault::KeyTwice(a0) => { let _: &usize = a0; }, MessageFault::CertificateSignature => {}, MessageFault::Degree { found, expected } => { let _: &usize = found; let _: &usize = expected; }, MessageFault::Coefficient { index, fault } => { let _: &usize = index; let _: &crypto::group::NotAPoint = fault; }, MessageFault::CoefficientIdentity(a0) => { let _: &usize = a0; }, MessageFault::CoefficientsSignature => {}, MessageFault::CertificatesSignature => {}, MessageFault::SecretCount { found, expected } => { let _: &usize = found; let _: &usize = expected; }, MessageFault::OwnPolynomial(a0) => { let _: &EnvelopeFault = a0; }, MessageFault::OwnPolynomialDiffers => {}, MessageFault::Secret { recipient, fault } => { let _: &usize = recipient; let _: &EnvelopeFault = fault; }, MessageFault::SecretDiffers { recipient } => { let _: &usize = recipient; }, MessageFault::Share(a0) => { let _: &EnvelopeFault = a0; }, MessageFault::ShareKey => {}, MessageFault::ShareKnowledge => {}, MessageFault::ShareSignature => {} } }
    implements!(MessageFault: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: NotASeed = NotASeed;
    implements!(NotASeed: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: NotASingleKey = NotASingleKey;
    implements!(NotASingleKey: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _362(v: &OpenFault) { match v { OpenFault::NotAmong => {}, OpenFault::Key(a0) => { let _: &crypto::group::NotAPoint = a0; }, OpenFault::Envelope(a0) => { let _: &EnvelopeFault = a0; }, OpenFault::OtherKey => {} } }
    implements!(OpenFault: Clone + Eq + From<EnvelopeFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&Participant<'static>) -> usize = Participant::index;
    fn _363<R: rand_core::CryptoRng + ?Sized>(a0: &Participant<'static>, a1: &mut R) -> Result<String, CeremonyFault> { Participant::deal(a0, a1) }
    fn _364<R: rand_core::CryptoRng + ?Sized>(a0: &Participant<'static>, a1: &[u8], a2: &mut R) -> Result<String, CeremonyFault> { Participant::receive(a0, a1, a2) }
    fn _365<B: AsRef<[u8]>>(a0: &'static Certificates, a1: &[B]) -> Result<Polynomials<'static>, CeremonyFault> { Polynomials::read(a0, a1) }
    const _: fn(&Polynomials<'static>, usize) -> Result<String, CeremonyFault> = Polynomials::for_member;
    const _: fn(&Polynomials<'static>, usize, &[u8]) -> Result<(), CeremonyFault> = Polynomials::admit_key;
    fn _366<B: AsRef<[u8]>>(a0: &Polynomials<'static>, a1: &[B]) -> Result<AssembledKey, CeremonyFault> { Polynomials::assemble(a0, a1) }
    fn _367(index: usize, secret: zeroize::Zeroizing<crypto::group::Scalar>) -> Share { Share { index, secret } }
    implements!(Share: Send + Sync + std::fmt::Debug);
    fn _368<R: rand_core::CryptoRng + ?Sized>(a0: &mut R) -> SingleKey { SingleKey::random(a0) }
    const _: fn(&[u8]) -> Result<SingleKey, NotASingleKey> = SingleKey::parse;
    const _: fn(&SingleKey) -> Result<zeroize::Zeroizing<Vec<u8>>, election::json::JsonFault> = SingleKey::to_json;
    const _: for<'r> fn(&'r SingleKey) -> &'r zeroize::Zeroizing<crypto::group::Scalar> = SingleKey::secret;
    fn _369<R: rand_core::CryptoRng + ?Sized>(a0: &SingleKey, a1: &mut R) -> election::trustees::TrusteeKey { SingleKey::public(a0, a1) }
    implements!(SingleKey: Send + Sync + std::fmt::Debug);
}

mod in_election_participants_custody {
    use super::*;
    use yepiao::election::participants::custody::{Contribution, Custody, DecryptFault, ImportFault, KeyFault, LockFault, NotACustody, Progress, SeatFault, SignedStatement, Step, Table};
    fn _370(statement: String, owner: usize, people: election::tally::PartialDecryption, area: election::tally::PartialDecryption, strong: election::strong::StrongProof) -> Contribution { Contribution { statement, owner, people, area, strong } }
    const _: fn(&[u8]) -> Result<Contribution, DecryptFault> = Contribution::parse;
    const _: fn(&Contribution, &election::record::ToDecrypt) -> Result<(), DecryptFault> = Contribution::check;
    implements!(Contribution: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(&Custody, &election::trustees::Trustees) -> Result<usize, DecryptFault> = Custody::owner;
    fn _371<R: rand_core::CryptoRng + ?Sized>(a0: &Custody, a1: &election::record::ToDecrypt, a2: &mut R) -> Result<SignedStatement, DecryptFault> { Custody::sign(a0, a1, a2) }
    fn _372<R: rand_core::CryptoRng + ?Sized>(a0: &mut Custody, a1: &election::record::ToDecrypt, a2: &election::log::closing::Closing, a3: &mut R) -> Result<Vec<u8>, DecryptFault> { Custody::decrypt(a0, a1, a2, a3) }
    const _: fn(&str, &[u8]) -> Result<Custody, ImportFault> = Custody::of_private_key;
    const _: fn(&[u8], &[u8], &[u8]) -> Result<Custody, ImportFault> = Custody::of_member;
    fn _373<R: rand_core::CryptoRng + ?Sized>(a0: &str, a1: &mut R) -> Custody { Custody::single(a0, a1) }
    fn _374<R: rand_core::CryptoRng + ?Sized>(a0: &str, a1: election::shape::Shape, a2: usize, a3: &mut R) -> Result<Custody, election::participants::ceremony::CeremonyFault> { Custody::member(a0, a1, a2, a3) }
    const _: fn(&[u8]) -> Result<Custody, NotACustody> = Custody::parse;
    const _: fn(&Custody) -> Result<zeroize::Zeroizing<Vec<u8>>, election::json::JsonFault> = Custody::to_json;
    const _: for<'r> fn(&'r Custody) -> &'r str = Custody::name;
    fn _375<R: rand_core::CryptoRng + ?Sized>(a0: &Custody, a1: &mut R) -> Option<election::trustees::Item> { Custody::single_item(a0, a1) }
    const _: fn(&Custody) -> Option<(usize, election::shape::Shape)> = Custody::seat;
    fn _376<R: rand_core::CryptoRng + ?Sized>(a0: &mut Custody, a1: &Table, a2: &mut R) -> Option<Result<Progress, SeatFault>> { Custody::advance(a0, a1, a2) }
    const _: fn(&Custody) -> Result<crypto::group::Encoding, KeyFault> = Custody::public_key;
    const _: fn(&Custody) -> Option<crypto::hash::Digest> = Custody::locked_to;
    const _: fn(&mut Custody, &election::log::closing::Statement) -> Result<bool, LockFault> = Custody::lock;
    implements!(Custody: Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + zeroize::Zeroize);
    fn _377(v: &DecryptFault) { match v { DecryptFault::Key(a0) => { let _: &KeyFault = a0; }, DecryptFault::Lock(a0) => { let _: &LockFault = a0; }, DecryptFault::NotLocked => {}, DecryptFault::NotATrustee => {}, DecryptFault::Closing(a0) => { let _: &Vec<election::log::closing::ClosingFault> = a0; }, DecryptFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, DecryptFault::OtherStatement => {}, DecryptFault::Share(a0) => { let _: &election::tally::ShareFault = a0; }, DecryptFault::Strong(a0) => { let _: &election::strong::StrongFault = a0; } } }
    implements!(DecryptFault: Clone + Eq + From<KeyFault> + From<LockFault> + From<election::json::JsonFault> + From<election::strong::StrongFault> + From<election::tally::ShareFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _378(v: &ImportFault) { match v { ImportFault::Private(a0) => { let _: &election::participants::ceremony::NotASingleKey = a0; }, ImportFault::Seed(a0) => { let _: &election::participants::ceremony::NotASeed = a0; }, ImportFault::Old => {}, ImportFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, ImportFault::Trustees(a0) => { let _: &election::trustees::TrusteesFault = a0; }, ImportFault::Open(a0) => { let _: &election::participants::ceremony::OpenFault = a0; }, ImportFault::Shape(a0) => { let _: &election::shape::ShapeFault = a0; }, ImportFault::Write(a0) => { let _: &election::json::JsonFault = a0; } } }
    implements!(ImportFault: Clone + Eq + From<election::participants::ceremony::NotASeed> + From<election::participants::ceremony::NotASingleKey> + From<election::participants::ceremony::OpenFault> + From<election::shape::ShapeFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _379(v: &KeyFault) { match v { KeyFault::Unfinished => {}, KeyFault::Open(a0) => { let _: &election::participants::ceremony::OpenFault = a0; } } }
    implements!(KeyFault: Clone + Eq + From<election::participants::ceremony::OpenFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _380(v: &LockFault) { match v { LockFault::OtherStatement { signed } => { let _: &crypto::hash::Digest = signed; }, LockFault::OtherPoll => {} } }
    implements!(LockFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: NotACustody = NotACustody;
    implements!(NotACustody: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _381(changed: bool, publish: Vec<(Step, String)>, missing: Option<(Step, Vec<usize>)>, certificates: Option<crypto::hash::Digest>, joint: Option<Vec<u8>>) -> Progress { Progress { changed, publish, missing, certificates, joint } }
    implements!(Progress: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _382(v: &SeatFault) { match v { SeatFault::Ceremony(a0) => { let _: &election::participants::ceremony::CeremonyFault = a0; }, SeatFault::Own(a0) => { let _: &usize = a0; }, SeatFault::Exchanged(a0) => { let _: &usize = a0; }, SeatFault::Open(a0) => { let _: &election::participants::ceremony::OpenFault = a0; } } }
    implements!(SeatFault: Clone + Eq + From<election::participants::ceremony::CeremonyFault> + From<election::participants::ceremony::OpenFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _383(signature: election::log::closing::ClosingSignature, statement: String) -> SignedStatement { SignedStatement { signature, statement } }
    implements!(SignedStatement: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _384(v: &Step) { match v { Step::Certificate => {}, Step::Polynomial => {}, Step::Key => {} } }
    const _: [Step; 3] = Step::ALL;
    const _: fn(Step) -> usize = Step::number;
    implements!(Step: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug);
    const _: fn(&mut Table, Step, usize, Vec<u8>) = Table::put;
    implements!(Table: Clone + Default + Send + Sync + std::fmt::Debug);
}

mod in_election_participants_registrar {
    use super::*;
    use yepiao::election::participants::registrar::{NotAPrivateList, Points, PointsFault, PrivateList, Voter, VoterPoint, Voters, VotersFault};
    const _: NotAPrivateList = NotAPrivateList;
    implements!(NotAPrivateList: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _385(format: String, points: Vec<VoterPoint>, uuid: String) -> Points { Points { format, points, uuid } }
    fn _386<'v>(a0: &Points, a1: &str, a2: impl IntoIterator<Item = &'v str>) -> Result<(), PointsFault> { Points::check(a0, a1, a2) }
    const _: fn(&Points) -> Result<Vec<u8>, election::json::JsonFault> = Points::to_bytes;
    implements!(Points: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _387(v: &PointsFault) { match v { PointsFault::Format => {}, PointsFault::Uuid => {}, PointsFault::Count { found, expected } => { let _: &usize = found; let _: &usize = expected; }, PointsFault::Voter(a0) => { let _: &usize = a0; }, PointsFault::Twice(a0) => { let _: &usize = a0; }, PointsFault::Point(a0) => { let _: &usize = a0; } } }
    implements!(PointsFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _388<R: rand_core::CryptoRng + ?Sized>(a0: &Voters, a1: &mut R) -> PrivateList { PrivateList::make(a0, a1) }
    const _: fn(&[u8]) -> Result<PrivateList, NotAPrivateList> = PrivateList::parse;
    const _: fn(&PrivateList) -> Result<zeroize::Zeroizing<Vec<u8>>, election::json::JsonFault> = PrivateList::to_json;
    const _: for<'r> fn(&'r PrivateList) -> &'r str = PrivateList::uuid;
    const _: for<'r> fn(&'r PrivateList) -> &'r str = PrivateList::weborigin;
    const _: fn(&PrivateList) -> usize = PrivateList::len;
    const _: fn(&PrivateList) -> bool = PrivateList::is_empty;
    const _: fn(&PrivateList) -> Result<Points, election::credential::NotACredential> = PrivateList::points;
    const _: fn(&PrivateList) -> zeroize::Zeroizing<String> = PrivateList::slips;
    implements!(PrivateList: Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + zeroize::Zeroize);
    fn _389(name: String, room: String, serial: election::serial::Serial, voter: String, weight: election::weight::Weight) -> Voter { Voter { name, room, serial, voter, weight } }
    implements!(Voter: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _390(point: crypto::group::Encoding, voter: String) -> VoterPoint { VoterPoint { point, voter } }
    implements!(VoterPoint: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _391(format: String, uuid: String, voters: Vec<Voter>, weborigin: String) -> Voters { Voters { format, uuid, voters, weborigin } }
    const _: fn(String, String, Vec<Voter>) -> Result<Voters, VotersFault> = Voters::new;
    const _: fn(&Voters) -> Result<Vec<u8>, election::json::JsonFault> = Voters::to_bytes;
    const _: fn(&[u8]) -> Result<Voters, VotersFault> = Voters::parse;
    implements!(Voters: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _392(v: &VotersFault) { match v { VotersFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, VotersFault::Format => {}, VotersFault::Uuid => {}, VotersFault::WebOrigin => {}, VotersFault::Empty => {}, VotersFault::Text { index, field } => { let _: &usize = index; let _: &&'static str = field; }, VotersFault::Weight { index } => { let _: &usize = index; }, VotersFault::Twice { index, first, field } => { let _: &usize = index; let _: &usize = first; let _: &&'static str = field; } } }
    implements!(VotersFault: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
}

mod in_election_possession {
    use super::*;
    use yepiao::election::possession::{Possession};
    fn _393<'p>(weborigin: &'p str, phi: &'p str, credential: &'p crypto::group::Encoding, nonce: &'p str) -> Possession<'p> { Possession { weborigin, phi, credential, nonce } }
    const _: fn(&Possession<'static>, &crypto::group::Scalar, &zeroize::Zeroizing<crypto::group::Scalar>) -> crypto::proof::Proof = Possession::prove;
    const _: fn(&Possession<'static>, &crypto::group::Point, &crypto::proof::Proof) -> bool = Possession::holds;
}

mod in_election_record {
    use super::*;
    use yepiao::election::record::{AuditedRecord, ChosenBy, ContinuedLog, ExposedChoice, FORMAT, FORMAT_2, File, LaterFault, LogCounts, MAX_VOTERS, Manifest, ManifestFault, NoRoom, NotARecord, README_EN, README_ZH, Record, RecordCheck, RecordCheckResult, RecordComparison, RecordError, RecordFault, RecordFinding, RecordReport, RecordStage, RecordWriter, Remarks, RulesSummary, SecondTally, Side, Stream, TallyPart, ToDecrypt, VoteWindow, audit, compare, container as _, counted_items, files as _, has_room};
    fn _394(v: &AuditedRecord) -> &RecordReport { &v.report }
    fn _395(v: &AuditedRecord) -> &Option<election::package::Agenda> { &v.agenda }
    fn _396(v: &AuditedRecord) -> &Option<election::certificate::Decision> { &v.decision }
    fn _397(v: &AuditedRecord) -> &Option<ToDecrypt> { &v.decryption }
    fn _398(v: &AuditedRecord) -> &Vec<crypto::hash::Digest> { &v.leaf_hashes }
    fn _399(v: &AuditedRecord) -> &Vec<election::log::replay::LoggedBallot> { &v.ballots }
    fn _400(v: &AuditedRecord) -> &Vec<election::strike::Strike> { &v.strikes }
    fn _401(v: &AuditedRecord) -> &Vec<election::envelope::EnvelopeNote> { &v.envelopes }
    fn _402(v: &AuditedRecord) -> &Vec<election::log::loss::Loss> { &v.losses }
    fn _403(v: &AuditedRecord) -> &Option<election::log::loss::LostVotes> { &v.lost_votes }
    const _: fn(&AuditedRecord) -> std::collections::BTreeSet<usize> = AuditedRecord::annulled;
    const _: for<'r> fn(&'r AuditedRecord, u64) -> Option<&'r election::log::replay::LoggedBallot> = AuditedRecord::ballot;
    fn _404<L: AsRef<[u8]>>(a0: &AuditedRecord, a1: &[L]) -> Result<ContinuedLog, LaterFault> { AuditedRecord::grown(a0, a1) }
    implements!(AuditedRecord: Send + Sync);
    fn _405(v: &ChosenBy) { match v { ChosenBy::One => {}, ChosenBy::AllButOne => {}, ChosenBy::All => {} } }
    implements!(ChosenBy: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _406(leaf_hashes: Vec<crypto::hash::Digest>, later: u64, state: Option<election::log::leaf::State>) -> ContinuedLog { ContinuedLog { leaf_hashes, later, state } }
    implements!(ContinuedLog: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _407(item: usize, answer: Option<usize>, apart: TallyPart, chosen_by: ChosenBy, among: u64) -> ExposedChoice { ExposedChoice { item, answer, apart, chosen_by, among } }
    implements!(ExposedChoice: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: &str = FORMAT;
    const _: &str = FORMAT_2;
    fn _408(bytes: Vec<u8>, digest: crypto::hash::Digest, fault: Option<election::record::container::EntryFault>) -> File { File { bytes, digest, fault } }
    implements!(File: Send + Sync);
    fn _409(v: &LaterFault) { match v { LaterFault::NotEnded => {}, LaterFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, LaterFault::Differs { index } => { let _: &u64 = index; }, LaterFault::Log(a0) => { let _: &election::log::replay::LogFault = a0; } } }
    implements!(LaterFault: Clone + Eq + From<election::json::JsonFault> + From<election::log::replay::LogFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _410(leaves: u64, ballots: u64, counting: u64, papers: u64) -> LogCounts { LogCounts { leaves, ballots, counting, papers } }
    implements!(LogCounts: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: u64 = MAX_VOTERS;
    fn _411(files: std::collections::BTreeMap<String, crypto::hash::Digest>, format: String) -> Manifest { Manifest { files, format } }
    const _: fn(std::collections::BTreeMap<String, crypto::hash::Digest>) -> Manifest = Manifest::new;
    const _: fn(&[u8]) -> Result<Manifest, ManifestFault> = Manifest::parse;
    const _: fn(&Manifest) -> Result<Vec<u8>, election::json::JsonFault> = Manifest::to_bytes;
    implements!(Manifest: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _412(v: &ManifestFault) { match v { ManifestFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, ManifestFault::Format => {}, ManifestFault::Missing(a0) => { let _: &String = a0; }, ManifestFault::Unnamed => {}, ManifestFault::Digest => {} } }
    implements!(ManifestFault: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _413(v: &NoRoom) { match v { NoRoom::Voters => {}, NoRoom::Ballots { most } => { let _: &u64 = most; } } }
    implements!(NoRoom: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _414(v: &NotARecord) { match v { NotARecord::Container(a0) => { let _: &election::record::container::NotAContainer = a0; }, NotARecord::NoManifest => {} } }
    implements!(NotARecord: From<election::record::container::NotAContainer> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: &str = README_EN;
    const _: &str = README_ZH;
    fn _415<R: std::io::Read + std::io::Seek>(a0: R) -> Result<Record<R>, NotARecord> { Record::open(a0) }
    fn _416<'r, R: std::io::Read + std::io::Seek>(a0: &'r Record<R>) -> &'r election::record::container::Container<R> { Record::container(a0) }
    fn _417<R: std::io::Read + std::io::Seek>(a0: Record<R>) -> R { Record::into_inner(a0) }
    fn _418<R: std::io::Read + std::io::Seek>(a0: &Record<R>) -> u64 { Record::size(a0) }
    fn _419<R: std::io::Read + std::io::Seek>(a0: &Record<R>, a1: &str) -> std::io::Result<Option<File>> { Record::file(a0, a1) }
    fn _420<'r, R: std::io::Read + std::io::Seek>(a0: &'r Record<R>, a1: &str) -> Option<Stream<'r, R>> { Record::stream(a0, a1) }
    fn _421(v: &RecordCheck) { match v { RecordCheck::Container => {}, RecordCheck::Files => {}, RecordCheck::Manifest => {}, RecordCheck::Rules => {}, RecordCheck::Roll => {}, RecordCheck::Package => {}, RecordCheck::Opening => {}, RecordCheck::Threshold => {}, RecordCheck::Log => {}, RecordCheck::Checkpoint => {}, RecordCheck::Cast => {}, RecordCheck::Pair => {}, RecordCheck::Rebuilt => {}, RecordCheck::Annex => {}, RecordCheck::Paper => {}, RecordCheck::Turnout => {}, RecordCheck::Closing => {}, RecordCheck::Strong => {}, RecordCheck::Outcome => {}, RecordCheck::Certificate => {} } }
    const _: [RecordCheck; 20] = RecordCheck::ALL;
    const _: fn(RecordCheck) -> &'static str = RecordCheck::code;
    implements!(RecordCheck: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash);
    fn _422(check: RecordCheck, status: election::audit::Status, examined: u64, failures: u64, findings: Vec<RecordFinding>) -> RecordCheckResult { RecordCheckResult { check, status, examined, failures, findings } }
    implements!(RecordCheckResult: Clone + Send + Sync + std::fmt::Debug);
    fn _423(v: &RecordComparison) { match v { RecordComparison::Continues { leaves, same } => { let _: &u64 = leaves; let _: &bool = same; }, RecordComparison::OtherPoll => {}, RecordComparison::Differs { index } => { let _: &u64 = index; }, RecordComparison::Shorter { leaves } => { let _: &u64 = leaves; }, RecordComparison::OtherStatement => {}, RecordComparison::Withdrawn => {} } }
    implements!(RecordComparison: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _424(v: &RecordError) { match v { RecordError::Pack(a0) => { let _: &election::record::container::PackError = a0; }, RecordError::Json(a0) => { let _: &election::json::JsonFault = a0; }, RecordError::Name(a0) => { let _: &String = a0; }, RecordError::TooLong { name, size, limit } => { let _: &String = name; let _: &usize = size; let _: &u64 = limit; } } }
    implements!(RecordError: From<election::json::JsonFault> + From<election::record::container::PackError> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _425(v: &RecordFault) { match v { RecordFault::Container(a0) => { let _: &election::record::container::ContainerFault = a0; }, RecordFault::Entry(a0) => { let _: &election::record::container::EntryFault = a0; }, RecordFault::Missing => {}, RecordFault::Extra => {}, RecordFault::Manifest(a0) => { let _: &ManifestFault = a0; }, RecordFault::Rules(a0) => { let _: &election::rules::RulesFault = a0; }, RecordFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, RecordFault::RollTotals => {}, RecordFault::RollVoter(a0) => { let _: &usize = a0; }, RecordFault::RollEntitled(a0) => { let _: &usize = a0; }, RecordFault::RollUnitTwice(a0) => { let _: &usize = a0; }, RecordFault::Package(a0) => { let _: &election::package::PackageFault = a0; }, RecordFault::Opening(a0) => { let _: &election::log::opening::OpeningFault = a0; }, RecordFault::Key(a0) => { let _: &election::log::note::NoteKeyFault = a0; }, RecordFault::Threshold { item, fault } => { let _: &usize = item; let _: &election::shape::ShapeFault = fault; }, RecordFault::RepeatedKey { first, second } => { let _: &usize = first; let _: &usize = second; }, RecordFault::Uncountable(a0) => { let _: &u64 = a0; }, RecordFault::Log(a0) => { let _: &election::log::replay::LogFault = a0; }, RecordFault::Line(a0) => { let _: &u64 = a0; }, RecordFault::OtherOpening => {}, RecordFault::NotListed(a0) => { let _: &u64 = a0; }, RecordFault::NotClosed => {}, RecordFault::NoSheet => {}, RecordFault::Cancelled(a0) => { let _: &u64 = a0; }, RecordFault::Checkpoint(a0) => { let _: &election::log::checkpoint::CheckpointFault = a0; }, RecordFault::CheckpointBehind { size, length } => { let _: &u64 = size; let _: &u64 = length; }, RecordFault::BallotMissing(a0) => { let _: &u64 = a0; }, RecordFault::BallotOther(a0) => { let _: &u64 = a0; }, RecordFault::BallotCredential(a0) => { let _: &u64 = a0; }, RecordFault::BallotExtra(a0) => { let _: &u64 = a0; }, RecordFault::PairDiffers(a0) => { let _: &&'static str = a0; }, RecordFault::PairBallot(a0) => { let _: &u64 = a0; }, RecordFault::Rebuilt(a0) => { let _: &u64 = a0; }, RecordFault::NotTallied => {}, RecordFault::NotRebuilt(a0) => { let _: &String = a0; }, RecordFault::AnnexLine(a0) => { let _: &election::channels::line::LineFault = a0; }, RecordFault::Annex(a0) => { let _: &election::channels::check::ChannelsFault = a0; }, RecordFault::Jws(a0) => { let _: &election::jws::JwsFault = a0; }, RecordFault::Paper(a0) => { let _: &election::paper::check::PaperFault = a0; }, RecordFault::CountedOnPaper(a0) => { let _: &u64 = a0; }, RecordFault::Turnout(a0) => { let _: &election::channels::turnout::TurnoutFault = a0; }, RecordFault::TurnoutDiffers => {}, RecordFault::Closing(a0) => { let _: &election::log::closing::ClosingFault = a0; }, RecordFault::Strong { owner, fault } => { let _: &usize = owner; let _: &election::strong::StrongFault = fault; }, RecordFault::OneShare(a0) => { let _: &usize = a0; }, RecordFault::NoShare(a0) => { let _: &usize = a0; }, RecordFault::Certificate(a0) => { let _: &election::certificate::CertificateFault = a0; }, RecordFault::Read(a0) => { let _: &String = a0; } } }
    implements!(RecordFault: Clone + Eq + From<ManifestFault> + From<election::certificate::CertificateFault> + From<election::channels::check::ChannelsFault> + From<election::channels::line::LineFault> + From<election::channels::turnout::TurnoutFault> + From<election::json::JsonFault> + From<election::jws::JwsFault> + From<election::log::checkpoint::CheckpointFault> + From<election::log::closing::ClosingFault> + From<election::log::note::NoteKeyFault> + From<election::log::opening::OpeningFault> + From<election::log::replay::LogFault> + From<election::package::AgendaFault> + From<election::package::PackageFault> + From<election::paper::check::PaperFault> + From<election::record::container::ContainerFault> + From<election::record::container::EntryFault> + From<election::rules::RulesFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _426(file: String, fault: RecordFault) -> RecordFinding { RecordFinding { file, fault } }
    implements!(RecordFinding: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _427(checks: Vec<RecordCheckResult>, archives: [election::audit::Report; 2], stage: RecordStage, opening: Option<election::log::opening::Opening>, log: LogCounts, voids: Vec<election::log::replay::LoggedVoid>, cancelled: Option<election::log::replay::Cancellation>, participation: Option<election::channels::turnout::Participation>, outcome: Option<election::certificate::Certificate>, remarks: Remarks, statement: Option<election::log::closing::Statement>, digests: std::collections::BTreeMap<String, crypto::hash::Digest>, cosigned: Vec<String>) -> RecordReport { RecordReport { checks, archives, stage, opening, log, voids, cancelled, participation, outcome, remarks, statement, digests, cosigned } }
    const _: fn(&RecordReport) -> bool = RecordReport::is_valid;
    const _: fn(&RecordReport) -> bool = RecordReport::is_damaged;
    const _: for<'r> fn(&'r RecordReport, RecordCheck) -> Option<&'r RecordCheckResult> = RecordReport::of;
    implements!(RecordReport: Send + Sync);
    fn _428(v: &RecordStage) { match v { RecordStage::Closed => {}, RecordStage::Cancelled => {}, RecordStage::Signed => {}, RecordStage::Decrypting => {}, RecordStage::Counted => {} } }
    implements!(RecordStage: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug);
    fn _429<W: std::io::Write + std::io::Seek>(a0: W) -> RecordWriter<W> { RecordWriter::new(a0) }
    fn _430<W: std::io::Write + std::io::Seek>(a0: &mut RecordWriter<W>, a1: &str, a2: &[u8]) -> Result<(), RecordError> { RecordWriter::file(a0, a1, a2) }
    fn _431<W: std::io::Write + std::io::Seek, E: From<RecordError>>(a0: &mut RecordWriter<W>, a1: &str, a2: impl FnOnce(&mut dyn std::io::Write) -> Result<(), E>) -> Result<(), E> { RecordWriter::stream(a0, a1, a2) }
    fn _432<W: std::io::Write + std::io::Seek>(a0: &RecordWriter<W>) -> std::collections::BTreeMap<String, crypto::hash::Digest> { RecordWriter::certified(a0) }
    fn _433<W: std::io::Write + std::io::Seek>(a0: RecordWriter<W>) -> Result<W, RecordError> { RecordWriter::finish(a0) }
    fn _434(rules: Option<RulesSummary>, parking: Option<election::roll::Totals>, window: Option<VoteWindow>, uncosigned: Vec<String>, unique_areas: u64, few_papers: bool, levels: std::collections::BTreeMap<election::rules::Identification, election::weight::Weight>, exposed: Vec<ExposedChoice>, second: Option<SecondTally>) -> Remarks { Remarks { rules, parking, window, uncosigned, unique_areas, few_papers, levels, exposed, second } }
    implements!(Remarks: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _435(id: String, name: String, assumed: Vec<&'static str>) -> RulesSummary { RulesSummary { id, name, assumed } }
    implements!(RulesSummary: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _436(silent: election::weight::Weight, items: Vec<election::certificate::SecondTallyItem>) -> SecondTally { SecondTally { silent, items } }
    implements!(SecondTally: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _437(v: &Side) { match v { Side::People => {}, Side::Area => {} } }
    const _: fn(Side) -> &'static str = Side::file;
    implements!(Side: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _438<R: std::io::Read + std::io::Seek>(a0: Stream<'static, R>) -> std::io::Result<(crypto::hash::Digest, Option<election::record::container::EntryFault>)> { Stream::finish(a0) }
    fn _439(v: &TallyPart) { match v { TallyPart::Electronic => {}, TallyPart::Paper => {} } }
    implements!(TallyPart: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _440(opening: election::log::opening::Opening, election: election::parameters::Election, trustees: election::trustees::Trustees, trustees_json: Vec<u8>, statement: election::log::closing::Statement, tallies: [Vec<Vec<crypto::elgamal::Ciphertext>>; 2], closing: Option<election::log::closing::Closing>) -> ToDecrypt { ToDecrypt { opening, election, trustees, trustees_json, statement, tallies, closing } }
    implements!(ToDecrypt: Send + Sync);
    fn _441(from: u64, until: u64, days: election::rules::Window, kept: bool) -> VoteWindow { VoteWindow { from, until, days, kept } }
    implements!(VoteWindow: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _442<R: std::io::Read + std::io::Seek + Send>(a0: &Record<R>, a1: &mut dyn FnMut(election::audit::Progress)) -> AuditedRecord { audit(a0, a1) }
    fn _443<O: std::io::Read + std::io::Seek, N: std::io::Read + std::io::Seek>(a0: &Record<O>, a1: &Record<N>, a2: &[crypto::hash::Digest]) -> std::io::Result<RecordComparison> { compare(a0, a1, a2) }
    const _: fn(&election::package::Package, &election::rules::Rules) -> Vec<election::certificate::Item> = counted_items;
    const _: fn(&[election::parameters::Question], u64, u64) -> Result<(), NoRoom> = has_room;
}

mod in_election_record_container {
    use super::*;
    use yepiao::election::record::container::{Container, ContainerFault, EntryFault, EntryReader, HeaderField, Limit, MAX_ENTRIES, MAX_TOTAL, NotAContainer, PackError, RATIO, RATIO_FREE, Writer};
    fn _444<R: std::io::Read + std::io::Seek>(a0: R, a1: Limit) -> Result<Container<R>, NotAContainer> { Container::open(a0, a1) }
    fn _445<'r, R: std::io::Read + std::io::Seek>(a0: &'r Container<R>) -> &'r [ContainerFault] { Container::faults(a0) }
    fn _446<R: std::io::Read + std::io::Seek>(a0: &Container<R>, a1: &str) -> bool { Container::lists(a0, a1) }
    fn _447<'r, R: std::io::Read + std::io::Seek>(a0: &'r Container<R>) -> impl Iterator<Item = &'r str> { Container::names(a0) }
    fn _448<R: std::io::Read + std::io::Seek>(a0: &Container<R>, a1: &str) -> Option<u64> { Container::size(a0, a1) }
    fn _449<'r, R: std::io::Read + std::io::Seek>(a0: &'r Container<R>, a1: &str) -> Option<EntryReader<'r, R>> { Container::read(a0, a1) }
    fn _450<R: std::io::Read + std::io::Seek>(a0: Container<R>) -> R { Container::into_inner(a0) }
    fn _451(v: &ContainerFault) { match v { ContainerFault::Trailing(a0) => { let _: &u64 = a0; }, ContainerFault::End => {}, ContainerFault::TooMany => {}, ContainerFault::Gap { offset, bytes } => { let _: &u64 = offset; let _: &u64 = bytes; }, ContainerFault::Total { size } => { let _: &u64 = size; }, ContainerFault::Entry { name, fault } => { let _: &String = name; let _: &EntryFault = fault; } } }
    implements!(ContainerFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _452(v: &EntryFault) { match v { EntryFault::Path => {}, EntryFault::Twice => {}, EntryFault::Unknown => {}, EntryFault::Header(a0) => { let _: &HeaderField = a0; }, EntryFault::Local => {}, EntryFault::Overlap => {}, EntryFault::TooLong { size, limit } => { let _: &u64 = size; let _: &u64 = limit; }, EntryFault::Bomb { packed, size } => { let _: &u64 = packed; let _: &u64 = size; }, EntryFault::Packed => {}, EntryFault::Length => {}, EntryFault::Hidden => {}, EntryFault::Crc => {} } }
    implements!(EntryFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _453<R: std::io::Read + std::io::Seek>(a0: &EntryReader<'static, R>) -> Option<EntryFault> { EntryReader::fault(a0) }
    fn _454(v: &HeaderField) { match v { HeaderField::Version => {}, HeaderField::Flags => {}, HeaderField::Method => {}, HeaderField::Extra => {}, HeaderField::Comment => {}, HeaderField::Disk => {}, HeaderField::Attributes => {}, HeaderField::StoredSize => {} } }
    implements!(HeaderField: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    const _: usize = MAX_ENTRIES;
    const _: u64 = MAX_TOTAL;
    fn _455(v: &NotAContainer) { match v { NotAContainer::NoDirectory => {}, NotAContainer::Io(a0) => { let _: &std::io::Error = a0; } } }
    implements!(NotAContainer: From<std::io::Error> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _456(v: &PackError) { match v { PackError::TooLong => {}, PackError::TooMany => {}, PackError::Io(a0) => { let _: &std::io::Error = a0; } } }
    implements!(PackError: From<std::io::Error> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: u64 = RATIO;
    const _: u64 = RATIO_FREE;
    fn _457<W: std::io::Write + std::io::Seek>(a0: W) -> Writer<W> { Writer::new(a0) }
    fn _458<W: std::io::Write + std::io::Seek, T, E: From<PackError>>(a0: &mut Writer<W>, a1: &str, a2: impl FnOnce(&mut dyn std::io::Write) -> Result<T, E>) -> Result<(crypto::hash::Digest, T), E> { Writer::file(a0, a1, a2) }
    fn _459<W: std::io::Write + std::io::Seek>(a0: Writer<W>) -> Result<W, PackError> { Writer::finish(a0) }
}

mod in_election_record_files {
    use yepiao::election::record::files::{ALWAYS, AREA, CAST, CERTIFICATE, CHANNELS, CHECKPOINT, CLOSING, ENVELOPES, LOG, LOSSES, LOST_RECEIPTS, MANIFEST, OPENING, PACKAGE, PAPER, PEOPLE, README_EN, README_ZH, ROLL, RULES, RULINGS, STRIKES, TURNOUT, is_certified, limit, strong, strong_owner};
    const _: [&str; 14] = ALWAYS;
    const _: &str = AREA;
    const _: &str = CAST;
    const _: &str = CERTIFICATE;
    const _: &str = CHANNELS;
    const _: &str = CHECKPOINT;
    const _: &str = CLOSING;
    const _: &str = ENVELOPES;
    const _: &str = LOG;
    const _: &str = LOSSES;
    const _: &str = LOST_RECEIPTS;
    const _: &str = MANIFEST;
    const _: &str = OPENING;
    const _: &str = PACKAGE;
    const _: &str = PAPER;
    const _: &str = PEOPLE;
    const _: &str = README_EN;
    const _: &str = README_ZH;
    const _: &str = ROLL;
    const _: &str = RULES;
    const _: &str = RULINGS;
    const _: &str = STRIKES;
    const _: &str = TURNOUT;
    const _: fn(&str) -> bool = is_certified;
    const _: fn(&str) -> Option<u64> = limit;
    const _: fn(usize) -> String = strong;
    const _: fn(&str) -> Option<usize> = strong_owner;
}

mod in_election_roll {
    use super::*;
    use yepiao::election::roll::{AreaBasis, Change, Counting, DeveloperHolding, Facet, Finding, Holder, HolderRow, Identity, IdentityKind, MaskedRoll, MaskedUnit, MaskedVoter, Roll, RollFault, SALT_BYTES, Shown, Totals, Unit, UnitAddress, UnitUse, Voter, masked_name, shares};
    fn _460(v: &AreaBasis) { match v { AreaBasis::Register => {}, AreaBasis::Survey => {}, AreaBasis::Contract => {} } }
    implements!(AreaBasis: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _461(address: UnitAddress, before: Option<Shown>, after: Option<Shown>, facets: std::collections::BTreeSet<Facet>) -> Change { Change { address, before, after, facets } }
    implements!(Change: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _462(parking_as_area: bool) -> Counting { Counting { parking_as_area } }
    const _: fn(Counting, UnitUse) -> bool = Counting::counts;
    implements!(Counting: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _463(v: &DeveloperHolding) { match v { DeveloperHolding::Unsold => {}, DeveloperHolding::Undelivered => {} } }
    implements!(DeveloperHolding: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _464(v: &Facet) { match v { Facet::Use => {}, Facet::Area => {}, Facet::AreaBasis => {}, Facet::Certificate => {}, Facet::Holders => {}, Facet::Share => {}, Facet::Developer => {}, Facet::Representative => {}, Facet::Guardian => {} } }
    implements!(Facet: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + utoipa::PartialSchema + utoipa::ToSchema);
    fn _465(v: &Finding) { match v { Finding::PartialOverlap { voters, shared } => { let _: &[u32; 2] = voters; let _: &Vec<String> = shared; }, Finding::Unidentified { voter, name, same_name } => { let _: &u32 = voter; let _: &String = name; let _: &Vec<u32> = same_name; }, Finding::RepresentativeMissing { voter } => { let _: &u32 = voter; }, Finding::RepresentativesDiffer { voter, names } => { let _: &u32 = voter; let _: &Vec<String> = names; }, Finding::SeveralDevelopers { names } => { let _: &Vec<String> = names; }, Finding::OnlyUncountedUnits { units, names } => { let _: &Vec<String> = units; let _: &Vec<String> = names; } } }
    implements!(Finding: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _466(name: String, identity: Option<Identity>, guardian: Option<String>) -> Holder { Holder { name, identity, guardian } }
    const _: fn(&Holder) -> Option<IdentityKind> = Holder::kind;
    implements!(Holder: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _467(address: UnitAddress, purpose: UnitUse, area: u64, area_basis: AreaBasis, certificate: String, name: String, identity: Option<Identity>, share: Option<String>, developer: Option<DeveloperHolding>, representative: Option<String>, guardian: Option<String>) -> HolderRow { HolderRow { address, purpose, area, area_basis, certificate, name, identity, share, developer, representative, guardian } }
    implements!(HolderRow: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _468(kind: IdentityKind, number: String) -> Identity { Identity { kind, number } }
    implements!(Identity: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _469(v: &IdentityKind) { match v { IdentityKind::Person => {}, IdentityKind::Organisation => {} } }
    implements!(IdentityKind: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + utoipa::PartialSchema + utoipa::ToSchema);
    fn _470(totals: Totals, voters: Vec<MaskedVoter>) -> MaskedRoll { MaskedRoll { totals, voters } }
    const _: fn(&MaskedRoll) -> Result<crypto::hash::Digest, election::json::JsonFault> = MaskedRoll::digest;
    const _: fn(&MaskedRoll) -> usize = MaskedRoll::households;
    implements!(MaskedRoll: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _471(address: UnitAddress, purpose: UnitUse, area: u64, counts: bool) -> MaskedUnit { MaskedUnit { address, purpose, area, counts } }
    implements!(MaskedUnit: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _472(number: u32, name: String, area: u64, units: Vec<MaskedUnit>) -> MaskedVoter { MaskedVoter { number, name, area, units } }
    implements!(MaskedVoter: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(&[HolderRow], Counting) -> Result<Roll, Vec<RollFault>> = Roll::build;
    const _: for<'r> fn(&'r Roll) -> &'r [Unit] = Roll::units;
    const _: for<'r> fn(&'r Roll) -> &'r [Holder] = Roll::holders;
    const _: for<'r> fn(&'r Roll) -> &'r [Voter] = Roll::voters;
    const _: fn(&Roll) -> election::weight::Weight = Roll::total;
    const _: for<'r> fn(&'r Roll) -> &'r [Finding] = Roll::findings;
    const _: fn(&Roll, &Roll) -> Vec<Change> = Roll::changes_since;
    const _: fn(&Roll, &[u8; 32]) -> Result<crypto::hash::Digest, election::json::JsonFault> = Roll::digest;
    const _: fn(&Roll) -> Totals = Roll::totals;
    const _: fn(&Roll) -> MaskedRoll = Roll::masked;
    implements!(Roll: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _473(v: &RollFault) { match v { RollFault::AreaNotPositive { row } => { let _: &usize = row; }, RollFault::Empty { row, what } => { let _: &usize = row; let _: &&'static str = what; }, RollFault::UnitDiffers { row, first, what } => { let _: &usize = row; let _: &usize = first; let _: &&'static str = what; }, RollFault::HolderTwice { row, first } => { let _: &usize = row; let _: &usize = first; }, RollFault::IdentityDiffers { row, first } => { let _: &usize = row; let _: &usize = first; }, RollFault::TotalTooLarge => {} } }
    implements!(RollFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: usize = SALT_BYTES;
    fn _474(purpose: UnitUse, area: u64, name: String) -> Shown { Shown { purpose, area, name } }
    implements!(Shown: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _475(parking_counts: bool, with_parking: election::weight::Weight, without_parking: election::weight::Weight) -> Totals { Totals { parking_counts, with_parking, without_parking } }
    implements!(Totals: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _476(address: UnitAddress, purpose: UnitUse, area: u64, area_basis: AreaBasis, certificates: Vec<String>, holders: Vec<(usize, Option<String>)>, developer: Option<DeveloperHolding>, representative: Option<String>) -> Unit { Unit { address, purpose, area, area_basis, certificates, holders, developer, representative } }
    implements!(Unit: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    fn _477(building: String, stair: String, room: String) -> UnitAddress { UnitAddress { building, stair, room } }
    const _: fn(&UnitAddress) -> String = UnitAddress::sort_key;
    implements!(UnitAddress: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::fmt::Display + std::hash::Hash);
    fn _478(v: &UnitUse) { match v { UnitUse::Residential => {}, UnitUse::Shop => {}, UnitUse::Parking => {}, UnitUse::Storage => {} } }
    implements!(UnitUse: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + utoipa::PartialSchema + utoipa::ToSchema);
    fn _479(number: u32, units: Vec<usize>, holders: Vec<usize>, area: u64, developer: bool, representative: Option<String>) -> Voter { Voter { number, units, holders, area, developer, representative } }
    implements!(Voter: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug);
    const _: fn(&str, Option<IdentityKind>) -> String = masked_name;
    const _: fn(u64, &[(&UnitAddress, u64)]) -> Vec<u64> = shares;
}

mod in_election_rules {
    use super::*;
    use yepiao::election::rules::{AdjustFault, Adjustment, Alternates, Basis, BlankBallots, BuiltIn, Calendar, CalendarFault, CandidateVote, ChairBody, Channel, Cited, Conflict, DayUnit, Extension, Holiday, HolidayTable, Identification, LiveTurnout, MergeOwner, NonResponse, Period, ProxyBan, Ranking, Retention, Revote, RuleSet, Ruled, Rules, RulesFault, Seats, TieRule, Window, adjusted, cited};
    fn _480(v: &AdjustFault) { match v { AdjustFault::Unknown(a0) => { let _: &usize = a0; }, AdjustFault::Fixed(a0) => { let _: &usize = a0; }, AdjustFault::Twice(a0) => { let _: &usize = a0; }, AdjustFault::Value(a0) => { let _: &usize = a0; }, AdjustFault::Profile => {} } }
    implements!(AdjustFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _481(key: String, value: serde_json::Value, basis: Basis, source: String) -> Adjustment { Adjustment { key, value, basis, source } }
    implements!(Adjustment: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _482(v: &Alternates) { match v { Alternates::None => {}, Alternates::HalfOfSeats => {}, Alternates::AsManyAsSeats => {} } }
    const _: fn(Alternates, usize) -> usize = Alternates::most;
    implements!(Alternates: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _483(v: &Basis) { match v { Basis::L => {}, Basis::S => {}, Basis::A => {} } }
    implements!(Basis: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _484(v: &BlankBallots) { match v { BlankBallots::Participates => {}, BlankBallots::DoesNotParticipate => {} } }
    implements!(BlankBallots: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _485(v: &BuiltIn) { match v { BuiltIn::National => {}, BuiltIn::JilinChangchun => {} } }
    const _: [BuiltIn; 2] = BuiltIn::ALL;
    const _: fn(BuiltIn) -> &'static str = BuiltIn::text;
    implements!(BuiltIn: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _486(utc_offset_minutes: i32, years: Vec<i16>, holidays: Vec<Holiday>, working_weekends: Vec<jiff::civil::Date>) -> Calendar { Calendar { utc_offset_minutes, years, holidays, working_weekends } }
    const _: fn(&Calendar, i64) -> Result<jiff::civil::Date, CalendarFault> = Calendar::date_at;
    const _: fn(&Calendar, jiff::civil::Date) -> Result<i64, CalendarFault> = Calendar::end_of;
    const _: fn(&Calendar, i64) -> Result<(jiff::civil::Date, i64), CalendarFault> = Calendar::end_at;
    const _: fn(&Calendar, i64) -> Result<[String; 2], CalendarFault> = Calendar::end_in_words;
    const _: fn(&Calendar, jiff::civil::Date, Period) -> Result<jiff::civil::Date, CalendarFault> = Calendar::last_day;
    const _: fn(&Calendar, jiff::civil::Date) -> Result<bool, CalendarFault> = Calendar::is_rest_day;
    implements!(Calendar: Clone + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _487(v: &CalendarFault) { match v { CalendarFault::NoTable(a0) => { let _: &i16 = a0; }, CalendarFault::OutOfRange => {} } }
    const _: fn(CalendarFault) -> [String; 2] = CalendarFault::words;
    implements!(CalendarFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _488(v: &CandidateVote) { match v { CandidateVote::UpToSeats => {}, CandidateVote::Each => {} } }
    implements!(CandidateVote: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _489(v: &ChairBody) { match v { ChairBody::CommunityOrSubdistrict => {}, ChairBody::Community => {}, ChairBody::Subdistrict => {}, ChairBody::NamedBySubdistrict => {} } }
    implements!(ChairBody: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _490(v: &Channel) { match v { Channel::ElectronicAndPaper => {}, Channel::OfficialOnly => {} } }
    implements!(Channel: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _491(key: String, value: serde_json::Value, basis: String, source: String) -> Cited { Cited { key, value, basis, source } }
    implements!(Cited: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _492(v: &Conflict) { match v { Conflict::FirstValid => {}, Conflict::Paper => {} } }
    implements!(Conflict: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _493(v: &DayUnit) { match v { DayUnit::Days => {}, DayUnit::WorkingDays => {} } }
    implements!(DayUnit: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _494(max_days: u16, elections: bool) -> Extension { Extension { max_days, elections } }
    const _: fn(Extension, bool) -> Option<u16> = Extension::days;
    implements!(Extension: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _495(name: String, from: jiff::civil::Date, to: jiff::civil::Date) -> Holiday { Holiday { name, from, to } }
    implements!(Holiday: Clone + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(&[u8]) -> Result<HolidayTable, RulesFault> = HolidayTable::parse;
    const _: fn(&HolidayTable, &str) -> Result<String, RulesFault> = HolidayTable::joined;
    const _: fn(&HolidayTable, &str) -> Result<String, RulesFault> = HolidayTable::completed;
    implements!(HolidayTable: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _496(v: &Identification) { match v { Identification::Sms => {}, Identification::Witness => {}, Identification::Official => {}, Identification::Digits => {} } }
    implements!(Identification: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash + utoipa::PartialSchema + utoipa::ToSchema);
    fn _497(v: &LiveTurnout) { match v { LiveTurnout::PeopleAndArea => {}, LiveTurnout::Nothing => {} } }
    implements!(LiveTurnout: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _498(v: &MergeOwner) { match v { MergeOwner::IdenticalSets => {} } }
    implements!(MergeOwner: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _499(v: &NonResponse) { match v { NonResponse::NotParticipating => {}, NonResponse::FollowsMajority => {} } }
    implements!(NonResponse: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _500(count: u16, unit: DayUnit) -> Period { Period { count, unit } }
    implements!(Period: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _501(v: &ProxyBan) { match v { ProxyBan::PropertyStaff => {}, ProxyBan::Nobody => {} } }
    implements!(ProxyBan: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _502(v: &Ranking) { match v { Ranking::PeopleThenArea => {}, Ranking::AreaThenPeople => {}, Ranking::SumOfRatios => {} } }
    implements!(Ranking: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _503(after_term: u16, after_result: u16) -> Retention { Retention { after_term, after_result } }
    implements!(Retention: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _504(v: &Revote) { match v { Revote::No => {}, Revote::Once => {}, Revote::UntilClose => {} } }
    implements!(Revote: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + utoipa::PartialSchema + utoipa::ToSchema);
    const _: fn(&[u8]) -> Result<RuleSet, Vec<RulesFault>> = RuleSet::parse;
    const _: for<'r> fn(&'r RuleSet) -> &'r Rules = RuleSet::rules;
    const _: fn(&RuleSet) -> crypto::hash::Digest = RuleSet::digest;
    implements!(RuleSet: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _505<T>(value: T, basis: Basis, source: String) -> Ruled<T> { Ruled { value, basis, source } }
    fn _506(schema: u32, id: String, name: String, chair_body: Ruled<ChairBody>, prep_limit_days: Ruled<Period>, roll_publish_days: Ruled<Period>, candidate_publish_days: Ruled<Period>, notice_days: Ruled<Period>, vote_window_days: Ruled<Window>, extension: Ruled<Extension>, result_publish_days: Ruled<Period>, result_comment_days: Ruled<Period>, filing_days: Ruled<Period>, seats: Ruled<Seats>, alternates: Ruled<Alternates>, candidate_vote: Ruled<CandidateVote>, ranking: Ruled<Ranking>, tie: Ruled<TieRule>, non_response: Ruled<NonResponse>, blank_or_invalid: Ruled<BlankBallots>, parking_as_area: Ruled<bool>, merge_owner: Ruled<MergeOwner>, channel: Ruled<Channel>, conflict: Ruled<Conflict>, revote: Ruled<Revote>, proxy_cap: Ruled<u16>, proxy_ban: Ruled<ProxyBan>, identity_level: Ruled<Vec<Identification>>, live_turnout: Ruled<LiveTurnout>, retention_years: Ruled<Retention>, calendar: Ruled<Calendar>) -> Rules { Rules { schema, id, name, chair_body, prep_limit_days, roll_publish_days, candidate_publish_days, notice_days, vote_window_days, extension, result_publish_days, result_comment_days, filing_days, seats, alternates, candidate_vote, ranking, tie, non_response, blank_or_invalid, parking_as_area, merge_owner, channel, conflict, revote, proxy_cap, proxy_ban, identity_level, live_turnout, retention_years, calendar } }
    const _: fn(&Rules) -> Vec<&'static str> = Rules::assumed;
    implements!(Rules: Clone + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _507(key: String, reason: String) -> RulesFault { RulesFault { key, reason } }
    implements!(RulesFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _508(min: u16, max: u16, small_households: u16, small_seats: u16) -> Seats { Seats { min, max, small_households, small_seats } }
    implements!(Seats: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _509(v: &TieRule) { match v { TieRule::Revote => {}, TieRule::Lot => {} } }
    implements!(TieRule: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _510(min: u16, max: u16) -> Window { Window { min, max } }
    implements!(Window: Clone + Copy + Eq + PartialEq + Send + Sync + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(&str, &[Adjustment]) -> Result<String, AdjustFault> = adjusted;
    const _: fn(&str) -> Option<Vec<Cited>> = cited;
}

mod in_election_serial {
    use yepiao::election::serial::{Serial, SerialFault};
    fn _511<R: rand_core::CryptoRng + ?Sized>(a0: &mut R) -> Serial { Serial::random(a0) }
    const _: fn(&str) -> Result<Serial, SerialFault> = Serial::parse;
    const _: fn(&Serial) -> String = Serial::grouped;
    implements!(Serial: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::str::FromStr);
    fn _512(v: &SerialFault) { match v { SerialFault::Length(a0) => { let _: &usize = a0; }, SerialFault::Character => {}, SerialFault::Check => {} } }
    implements!(SerialFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
}

mod in_election_shape {
    use yepiao::election::shape::{Shape, ShapeFault};
    const _: fn(usize, u32) -> Result<Shape, ShapeFault> = Shape::new;
    const _: fn(Shape) -> usize = Shape::members;
    const _: fn(Shape) -> u32 = Shape::threshold;
    implements!(Shape: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _513(v: &ShapeFault) { match v { ShapeFault::TooMany => {}, ShapeFault::TooHigh => {}, ShapeFault::TooLow => {} } }
    implements!(ShapeFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
}

mod in_election_strike {
    use super::*;
    use yepiao::election::strike::{MAX_REASON, Strike, StrikeCause, parse, to_bytes};
    const _: usize = MAX_REASON;
    fn _514(v: &Strike) -> &String { &v.authority }
    fn _515(v: &Strike) -> &usize { &v.candidate }
    fn _516(v: &Strike) -> &StrikeCause { &v.cause }
    fn _517(v: &Strike) -> &usize { &v.item }
    fn _518(v: &Strike) -> &String { &v.name }
    fn _519(v: &Strike) -> &Option<String> { &v.reason }
    fn _520(v: &Strike) -> &String { &v.uuid }
    const _: fn(&str, (usize, usize), &str, (StrikeCause, Option<String>), String) -> Strike = Strike::new;
    const _: fn(&[u8]) -> Result<Strike, election::json::JsonFault> = Strike::parse;
    const _: fn(&Strike) -> Result<Vec<u8>, election::json::JsonFault> = Strike::to_bytes;
    const _: fn(&Strike) -> Result<crypto::hash::Digest, election::json::JsonFault> = Strike::digest;
    implements!(Strike: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _521(v: &StrikeCause) { match v { StrikeCause::Withdrew => {}, StrikeCause::Ineligible => {}, StrikeCause::Died => {} } }
    implements!(StrikeCause: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(&[u8]) -> Result<Vec<Strike>, election::json::JsonFault> = parse;
    const _: fn(&[Strike]) -> Result<Vec<u8>, election::json::JsonFault> = to_bytes;
}

mod in_election_strong {
    use super::*;
    use yepiao::election::strong::{Decryption, Side, StrongFault, StrongProof};
    fn _522<'a>(phi: &'a str, owner: usize, key: crypto::group::Point, people: Side<'a>, area: Side<'a>) -> Decryption<'a> { Decryption { phi, owner, key, people, area } }
    fn _523<R: rand_core::CryptoRng + ?Sized>(a0: &Decryption<'static>, a1: &crypto::group::Scalar, a2: &mut R) -> Result<StrongProof, StrongFault> { Decryption::prove(a0, a1, a2) }
    const _: fn(&Decryption<'static>, &[u8]) -> Result<(), StrongFault> = Decryption::verify;
    fn _524<'a>(event: crypto::hash::Digest, tally: &'a [Vec<crypto::elgamal::Ciphertext>], share: &'a election::tally::PartialDecryption) -> Side<'a> { Side { event, tally, share } }
    fn _525(v: &StrongFault) { match v { StrongFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, StrongFault::Owner(a0) => { let _: &usize = a0; }, StrongFault::Shape { archive } => { let _: &&'static str = archive; }, StrongFault::Factor { archive, question, answer, fault } => { let _: &&'static str = archive; let _: &usize = question; let _: &usize = answer; let _: &crypto::group::NotAPoint = fault; }, StrongFault::Proof => {} } }
    implements!(StrongFault: Clone + Eq + From<election::json::JsonFault> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _526(owner: usize, proof: crypto::proof::Proof) -> StrongProof { StrongProof { owner, proof } }
    implements!(StrongProof: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
}

mod in_election_tally {
    use super::*;
    use yepiao::election::tally::{ElectionResult, EncryptedTally, PartialDecryption, QuorumFault, ResultFault, ShareFault, Shares, check_result, check_share, check_surplus, combine, fits, make_share, solve};
    fn _527(result: Vec<Vec<election::count::Count>>) -> ElectionResult { ElectionResult { result } }
    implements!(ElectionResult: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _528(decryption_factors: Vec<Vec<crypto::group::Encoding>>, decryption_proofs: Vec<Vec<crypto::proof::Proof>>) -> PartialDecryption { PartialDecryption { decryption_factors, decryption_proofs } }
    implements!(PartialDecryption: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _529(v: &QuorumFault) { match v { QuorumFault::Missing(a0) => { let _: &usize = a0; }, QuorumFault::BelowThreshold { first, last, present, threshold } => { let _: &usize = first; let _: &usize = last; let _: &usize = present; let _: &usize = threshold; } } }
    implements!(QuorumFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _530(v: &ResultFault) { match v { ResultFault::Shape => {}, ResultFault::Number { question, answer } => { let _: &usize = question; let _: &usize = answer; } } }
    implements!(ResultFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    fn _531(v: &ShareFault) { match v { ShareFault::Shape => {}, ShareFault::Factor { question, answer, fault } => { let _: &usize = question; let _: &usize = answer; let _: &crypto::group::NotAPoint = fault; }, ShareFault::Differs { question, answer } => { let _: &usize = question; let _: &usize = answer; }, ShareFault::Proof { question, answer } => { let _: &usize = question; let _: &usize = answer; } } }
    implements!(ShareFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&[Vec<crypto::group::Point>], &ElectionResult) -> Vec<ResultFault> = check_result;
    const _: fn(&str, &crypto::group::Point, &[Vec<crypto::elgamal::Ciphertext>], &PartialDecryption) -> Result<Vec<Vec<crypto::group::Point>>, ShareFault> = check_share;
    const _: fn(&election::trustees::Trustees, &Shares) -> Vec<(usize, ShareFault)> = check_surplus;
    const _: fn(&election::trustees::Trustees, &[Vec<crypto::elgamal::Ciphertext>], &Shares) -> Result<Vec<Vec<crypto::group::Point>>, QuorumFault> = combine;
    fn _532<T>(a0: &election::parameters::Election, a1: &[Vec<T>]) -> bool { fits(a0, a1) }
    fn _533<R: rand_core::CryptoRng + ?Sized>(a0: &str, a1: &crypto::group::Scalar, a2: &[Vec<crypto::elgamal::Ciphertext>], a3: &mut R) -> PartialDecryption { make_share(a0, a1, a2, a3) }
    const _: fn(&[Vec<crypto::group::Point>], u64) -> Option<ElectionResult> = solve;
}

mod in_election_text {
    use yepiao::election::text::{TextFault, check_line, check_text};
    fn _534(v: &TextFault) { match v { TextFault::Empty => {}, TextFault::TooLong(a0) => { let _: &usize = a0; }, TextFault::Hidden(a0) => { let _: &u32 = a0; }, TextFault::Padded => {} } }
    const _: fn(TextFault) -> &'static str = TextFault::code;
    const _: fn(TextFault) -> [String; 2] = TextFault::words;
    implements!(TextFault: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
    const _: fn(&str, usize) -> Result<(), TextFault> = check_line;
    const _: fn(&str, usize) -> Result<(), TextFault> = check_text;
}

mod in_election_trustees {
    use super::*;
    use yepiao::election::trustees::{Group, Item, Owner, Pedersen, SignedMessage, TrusteeKey, Trustees, TrusteesFault};
    fn _535(v: &Group) { match v { Group::Single(a0) => { let _: &usize = a0; }, Group::Pedersen { first, size, threshold } => { let _: &usize = first; let _: &usize = size; let _: &usize = threshold; } } }
    implements!(Group: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug);
    fn _536(v: &Item) { match v { Item::Single(a0) => { let _: &TrusteeKey = a0; }, Item::Pedersen(a0) => { let _: &Pedersen = a0; } } }
    implements!(Item: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _537(key: Option<crypto::group::Point>, name: Option<String>) -> Owner { Owner { key, name } }
    implements!(Owner: Send + Sync);
    fn _538(threshold: u32, certs: Vec<SignedMessage>, coefexps: Vec<SignedMessage>, signatures: Vec<crypto::proof::Proof>, verification_keys: Vec<TrusteeKey>) -> Pedersen { Pedersen { threshold, certs, coefexps, signatures, verification_keys } }
    implements!(Pedersen: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _539(message: String, signature: crypto::proof::Proof) -> SignedMessage { SignedMessage { message, signature } }
    implements!(SignedMessage: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    fn _540(pok: crypto::proof::Proof, public_key: crypto::group::Encoding, signature: Option<crypto::proof::Proof>, name: Option<String>) -> TrusteeKey { TrusteeKey { pok, public_key, signature, name } }
    const _: fn(&crypto::group::Scalar, &zeroize::Zeroizing<crypto::group::Scalar>) -> TrusteeKey = TrusteeKey::single;
    implements!(TrusteeKey: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug);
    const _: fn(&[u8]) -> (Trustees, Vec<TrusteesFault>) = Trustees::parse;
    const _: for<'r> fn(&'r Trustees) -> &'r [Group] = Trustees::groups;
    const _: for<'r> fn(&'r Trustees) -> &'r [Owner] = Trustees::owners;
    const _: for<'r> fn(&'r Trustees, usize) -> Option<&'r Owner> = Trustees::owner;
    const _: fn(&Trustees) -> Option<crypto::group::Point> = Trustees::joint_key;
    implements!(Trustees: Default + Send + Sync);
    fn _541(v: &TrusteesFault) { match v { TrusteesFault::Json(a0) => { let _: &election::json::JsonFault = a0; }, TrusteesFault::Empty => {}, TrusteesFault::Key { owner, fault } => { let _: &usize = owner; let _: &crypto::group::NotAPoint = fault; }, TrusteesFault::Identity { owner } => { let _: &usize = owner; }, TrusteesFault::Knowledge { owner } => { let _: &usize = owner; }, TrusteesFault::StraySignature { owner } => { let _: &usize = owner; }, TrusteesFault::Shape { item } => { let _: &usize = item; }, TrusteesFault::Certificate { item, member } => { let _: &usize = item; let _: &usize = member; }, TrusteesFault::Coefficients { item, member } => { let _: &usize = item; let _: &usize = member; }, TrusteesFault::CertificatesSignature { item, member } => { let _: &usize = item; let _: &usize = member; }, TrusteesFault::VerificationKey { owner } => { let _: &usize = owner; }, TrusteesFault::VerificationKeySignature { owner } => { let _: &usize = owner; } } }
    implements!(TrusteesFault: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display);
}

mod in_election_weight {
    use yepiao::election::weight::{MAX, SquareMetres, Weight};
    const _: u64 = MAX;
    fn _542(a0: u64) -> SquareMetres { SquareMetres(a0) }
    implements!(SquareMetres: Clone + Copy + Send + Sync + std::fmt::Debug + std::fmt::Display);
    fn _543(people: u64, area: u64) -> Weight { Weight { people, area } }
    const _: Weight = Weight::ZERO;
    const _: fn(Weight, Weight) -> Option<Weight> = Weight::plus;
    const _: fn(Weight, Weight) -> bool = Weight::within;
    implements!(Weight: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + serde::de::Deserialize<'static> + std::fmt::Debug + std::hash::Hash);
}
