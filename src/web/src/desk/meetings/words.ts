import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { hasPassed, type Answer, type Meeting, type Verdict } from './meeting.ts';

export const TEXTS = {
  meetings: bilingual('业委会会议', 'Committee meetings'),
  meeting: bilingual('业委会会议', 'Committee meeting'),
  planMeeting: bilingual('安排会议', 'Plan a meeting'),
  nothingPlanned: bilingual('还没有安排下一次会议', 'No meeting is planned'),
  nextSteps: bilingual('下一步', 'Next'),
  allMeetings: bilingual('全部会议', 'All meetings'),
  noTerm: bilingual('还没有在任的业委会', 'No committee is in office yet'),
  noTermHint: bilingual(
    '选举结果生效或者登记了现任委员以后，就能在这里安排会议；当选以后已经开过的会可以补记。',
    'You can plan meetings once an election is final or the current members have been entered. You can then also record meetings held since the election.',
  ),
  termEnded: bilingual('任期已结束，不能再安排会议', 'The term has ended, so no meeting can be planned'),
  toTerm: bilingual('去看业委会', 'See the committee'),
  attendance: bilingual('最近一年的出席', 'Attendance in the last year'),
  member: bilingual('委员', 'Member'),
  meetingsHeld: bilingual('应到（次）', 'Meetings'),
  meetingsMissed: bilingual('缺席（次）', 'Missed'),
  missedHalf: bilingual('缺席达到一半', 'missed half'),
  missedHalfByLaw: bilingual(
    '一年里缺席一半的会议，是提请业主大会罢免的理由。这里只算登记过的会议；会还开得少的，请满一年再看。',
    'Missing half of a year’s meetings is grounds for asking the assembly to recall a member. Only recorded meetings count here. If there have been few, wait until the full year has passed.',
  ),
  missedHalfByDefault: bilingual(
    '一年里缺席一半的会议，请对照本小区的议事规则处理。',
    'For a member who misses half of a year’s meetings, see the community’s own rules.',
  ),

  changePlan: bilingual('修改草稿', 'Change the draft'),
  day: bilingual('开会日期', 'Date'),
  time: bilingual('几点开始', 'Time'),
  place: bilingual('地点', 'Place'),
  agenda: bilingual('议程', 'Agenda'),
  agendaHint: bilingual(
    '每行写一项。议程会公开，请不要写业主的姓名、房号和电话。',
    'Enter one item per line. The agenda is public, so leave out owners’ names, flats and phone numbers.',
  ),
  demanded: bilingual('这次会是委员提议开的', 'Members requested this meeting'),
  powers: bilingual('哪些事业委会不能决定', 'What the committee cannot decide'),
  demandedOn: bilingual('委员哪天提议的', 'Date of the request'),
  shortNoticeOnDemand: bilingual(
    '公告的天数不够了，但委员提议的会议不要推迟。会议记录会写明实际的公告日期。',
    'The notice period is too short, but do not delay a meeting that members requested. The minutes will show when the agenda was posted.',
  ),
  postSoon: bilingual('议程请尽早公告', 'Post the agenda as soon as you can'),
  pastDay: bilingual(
    '这一天已经过了：可以补填会议记录，不能再公告议程。',
    'That date has passed. You can enter the minutes, but you can no longer post an agenda.',
  ),
  saveAndContinue: bilingual('保存，下一步', 'Save and continue'),
  powersNote: bilingual(
    '业委会不能决定业主大会的事：选聘和解聘物业、使用和筹集维修资金、改建重建、改变共有部分的用途或者用它经营、修改议事规则和管理规约、罢免委员。这些事在会上只能决定“提请业主大会表决”（《民法典》第 278 条）。',
    'Only the owners can hire or dismiss the property company, use or raise the maintenance fund, rebuild, change or let common areas, amend the community’s rules or recall a member. The committee can only refer these matters to the assembly (Civil Code 278).',
  ),

  postAgenda: bilingual('公告议程', 'Post the agenda'),
  postAgendaHint: bilingual(
    '公告以后，所有人都能在小区主页上看到。以后要换日期、地点或议程，得点“改期”：先公告取消，再重新公告。',
    'Anyone will be able to read the agenda on the community page. To change the date, place or agenda later, choose “Reschedule”, which posts a cancellation before the new agenda.',
  ),
  readFirst: bilingual('先看一遍业主会看到的公告，再确认。', 'You can preview the notice before you confirm.'),
  confirmPost: bilingual('确认公告', 'Post it'),
  noticePosted: bilingual(
    '已经公告。请打印出来，贴到小区的公告栏。',
    'Published. Print it and post it on the community’s boards.',
  ),
  printAgenda: bilingual('打印会议通知', 'Print the agenda (in Chinese)'),
  printNotice: bilingual('打印公告', 'Print the notice (in Chinese)'),
  discardMeeting: bilingual('删除这次会议', 'Delete this meeting'),
  discardHint: bilingual(
    '这次会议还没有公告过。删除以后不能恢复。',
    'Nothing has been posted about this meeting. Deleting it cannot be undone.',
  ),
  meetingDiscarded: bilingual('会议已删除。', 'The meeting has been deleted.'),
  callOff: bilingual('取消会议', 'Cancel the meeting'),
  callOffReason: bilingual('取消的原因', 'Reason for cancelling'),
  callOffHint: bilingual('原因会随取消的公告公开。', 'The reason is published with the cancellation.'),
  postpone: bilingual('改期', 'Reschedule'),
  notHeld: bilingual('没有开成，改期', 'Not held: reschedule'),
  postponeReason: bilingual('改期的原因', 'Reason for rescheduling'),
  postponeHint: bilingual(
    '先公告原定的会议取消，原因会公开；接着选新的日期，议程不用重写。',
    'A cancellation is posted first, with your reason. You then choose a new date for the same agenda.',
  ),
  confirmPostpone: bilingual('公告取消，选新的日期', 'Post the cancellation and choose a date'),
  cancelled: bilingual('这次会议已经取消', 'This meeting was cancelled'),
  confirmCallOff: bilingual('公告取消', 'Post the cancellation'),
  planAgain: bilingual('照这个议程重新安排', 'Plan it again with this agenda'),
  waitForDay: bilingual('等待开会', 'Wait for the meeting'),
  waitForDayHint: bilingual(
    '把会议通知贴到公告栏，通知各位委员。开会那天回到这里填写会议记录。',
    'Post the agenda on the boards and tell the members. Come back on the day to enter the minutes.',
  ),

  recordMinutes: bilingual('填写会议记录', 'Enter the minutes'),
  recordHint: bilingual(
    '勾选谁来了、每项决定各人怎么表决，系统会算出是否通过。',
    'Record who attended and how each voted. The outcomes are calculated for you.',
  ),
  changeMinutes: bilingual('修改会议记录', 'Change the minutes'),
  membersPresent: bilingual('到会的委员', 'Members present'),
  noProxy: bilingual(
    '只勾选本人到会的。委员不能委托别人开会、表决或者签字。',
    'Tick only those who came in person. Nobody can attend, vote or sign for a member.',
  ),
  absentMayVote: bilingual(
    '只勾选本人到会的。没到会的委员可以书面表决，或者书面委托别人表决，但不算到会。请把他们的书面意见或委托书和会议记录一起保存。',
    'Tick only those who came in person. An absent member can vote in writing or through a written proxy, but does not count as present. Keep those papers with the minutes.',
  ),
  votesInAbsence: bilingual('（没到会，书面或委托）', ' (absent: in writing or by proxy)'),
  whoDecides: bilingual('这件事该由谁决定？', 'Who decides this matter?'),
  committeeDecides: bilingual('业委会可以决定', 'The committee'),
  ownersDecide: bilingual('要由业主共同决定：提请业主大会表决', 'The owners: refer it to the assembly'),
  ownersSuggested: bilingual(
    '从文字看，这像是要由业主共同决定的事，所以先替您选了“提请业主大会表决”。',
    'This looks like a matter for the owners, so that answer is chosen for you.',
  ),
  suggestionOverruled: bilingual(
    '从文字看，这像是要由业主共同决定的事。仍由业委会决定的，公告里会向业主提示这一点。',
    'This looks like a matter for the owners. If the committee still decides it, the notice will point this out to the owners.',
  ),
  putToOwners: bilingual('提请业主大会表决', 'put to the assembly'),
  startAssemblyPoll: bilingual('去新建业主大会的表决', 'Create a poll for the owners'),
  allCame: bilingual('全部到会', 'All present'),
  guests: bilingual('列席的人（可以不填）', 'Guests (optional)'),
  guestsHint: bilingual(
    '例如居委会、物业的代表和候补委员。他们没有表决权，名字不公开。',
    'Such as the residents’ committee, the property company, or alternates. They have no vote, and their names are not published.',
  ),
  discussion: bilingual('讨论情况', 'Discussion'),
  optionalDiscussion: bilingual('讨论情况（可以不填）', 'Discussion (optional)'),
  discussionHint: bilingual(
    '谁提了什么意见。只写进会议记录，不上公告。',
    'Record who said what. This appears in the minutes, but not in the notice.',
  ),
  votes: bilingual('表决', 'Votes'),
  votesHint: bilingual(
    '会上表决了哪一项，就点哪一项；只是讨论的不用点。',
    'Add each item that was put to a vote. Leave out items that were only discussed.',
  ),
  voteOn: bilingual('表决：', 'Vote: '),
  otherVote: bilingual('表决别的事', 'A vote on something else'),
  resolutionHint: bilingual(
    '写清楚谁、在哪天以前、做什么，例如：请物业在 1 月 20 日前修好 8 栋屋顶。这段话会公开，请不要写业主的姓名、房号和电话。',
    'Say who will do what and by when, for example: the company will repair the roof of Building 8 by 20 January. This is public, so leave out owners’ names, flats and phone numbers.',
  ),
  howEachVoted: bilingual('各人怎么表决', 'How each member voted'),
  noAnswerAbstains: bilingual(
    '到会了却没有选的，记为弃权。',
    'A member who attended counts as abstaining unless you select a vote.',
  ),
  noVoteInAbsence: bilingual('没有表决', 'Did not vote'),
  allAgreed: bilingual('到会的都同意', 'All present agreed'),
  tickPresentFirst: bilingual('请先在上面勾选到会的委员。', 'First tick the members who attended.'),
  removeVote: bilingual('删去这一项', 'Remove this vote'),
  saveMinutes: bilingual('保存会议记录', 'Save the minutes'),
  noVotes: bilingual('这次会议没有表决。', 'Nothing was put to a vote.'),
  attendedLabel: bilingual('出席', 'Present'),
  leaversLabel: bilingual(
    '已经离任，但开会以前还没有登记，仍算在全体委员里',
    'Former members who still count, because their departure was recorded after the meeting',
  ),
  absentLabel: bilingual('缺席', 'Absent'),
  guestList: bilingual('列席', 'Guests'),
  nobody: bilingual('无', 'nobody'),

  minutes: bilingual('会议记录', 'Minutes'),
  signMinutes: bilingual('打印会议记录，签字以后拍照上传', 'Print the minutes, have them signed, and upload a picture'),
  signHint: bilingual(
    '只由出席的委员本人签字。上传的文件只有业委会和街道、社区能看，不公开。',
    'Only those present sign. The scan is for the committee and the supervisor, and is not published.',
  ),
  printMinutes: bilingual('打印会议记录', 'Print the minutes (in Chinese)'),
  uploadMinutes: bilingual('上传签字的记录', 'Upload the signed minutes'),
  signedMinutes: bilingual('签字的记录', 'Signed minutes'),
  saveEvidence: bilingual('下载证据文件（含会议记录）', 'Download the evidence file, with the minutes'),
  removeScan: bilingual('删除', 'Delete'),
  scanRemoved: bilingual('文件已删除。', 'The file has been deleted.'),
  signedMinutesNote: bilingual(
    '要修改会议记录，请先删除上传的文件，改完重新签字。',
    'To change the minutes, delete the scans first, and then have the new minutes signed again.',
  ),
  postResolutions: bilingual('公告会议结果', 'Post the outcome'),
  postResolutionsHint: bilingual(
    '公告以后，所有人都能在小区主页上看到，会议记录不能再改。',
    'Everybody can then read the outcome on the community page, and the minutes can no longer change.',
  ),
  quorumLabel: bilingual('到会人数，', 'Attendance. '),
  majorityLabel: bilingual('同意人数，', 'Majority. '),
  rules: bilingual('人数和期限的规定', 'Quorum, majority and deadlines'),
} satisfies Record<string, Bilingual>;

export const STATES: Readonly<Record<Meeting['state'], Bilingual>> = {
  draft: bilingual('草稿', 'draft'),
  called: bilingual('议程已公告', 'agenda posted'),
  held: bilingual('结果待公告', 'outcome to be posted'),
  posted: bilingual('结果已公告', 'outcome posted'),
  cancelled: bilingual('已取消', 'cancelled'),
};

export const SEMICOLON = bilingual('；', '; ');

export const ANSWERS: Readonly<Record<Answer, Bilingual>> = {
  agreed: bilingual('同意', 'Agreed'),
  opposed: bilingual('反对', 'Opposed'),
  abstained: bilingual('弃权', 'Abstained'),
};

export const DEADLINES: Readonly<Partial<Record<Meeting['deadlines'][number]['duty'], Bilingual>>> = {
  demanded_meeting: bilingual('召开委员提议的会议', 'Hold the meeting that members requested'),
  post_agenda: TEXTS.postAgenda,
  tell_residents: bilingual('把会议议程告知居委会', 'Send the agenda to the residents’ committee'),
  post_resolutions: TEXTS.postResolutions,
};

export interface VerdictTag {
  readonly name: Bilingual;
  readonly tone: string;
}

const VERDICTS: Readonly<Record<Verdict, VerdictTag>> = {
  passed: { name: bilingual('通过', 'passed'), tone: 'good' },
  passed_with_seats_empty: { name: bilingual('按现有委员计算通过', 'passed by the remaining members'), tone: 'warn' },
  not_passed: { name: bilingual('未通过', 'not passed'), tone: 'bad' },
  too_few_present: { name: bilingual('到会人数不足，未通过', 'not passed: no quorum'), tone: 'bad' },
};

/** If a matter is reserved for the owners, a committee majority only refers it to them. */
export const describeVerdict = (verdict: Verdict, isOwnersMatter: boolean): VerdictTag =>
  isOwnersMatter && hasPassed(verdict) ? { ...VERDICTS[verdict], name: TEXTS.putToOwners } : VERDICTS[verdict];
export const resolutionLabel = (number: number): Bilingual =>
  bilingual(`第 ${number} 项决定的内容`, `Resolution ${number}`);
export const describeVoteCount = (agreed: number, needed: number): Bilingual =>
  bilingual(`${agreed} 人同意，须有 ${needed} 人`, `${agreed} agreed; ${needed} needed`);
export const describeAttendance = (present: number, needed: number): Bilingual =>
  present >= needed
    ? bilingual(`到会 ${present} 人，人数够了。`, `${present} attended, so there is a quorum.`)
    : bilingual(
        `到会 ${present} 人，不足 ${needed} 人，不能作出决定。`,
        `${present} attended. At least ${needed} are needed to make decisions.`,
      );
export const describeQuorum = ({ members, needed }: Meeting): Bilingual =>
  needed.agreed_by_attendance
    ? bilingual(
        `全体委员 ${members.length} 人：至少 ${needed.present} 人到会；每项决定要到会的委员过半数同意。`,
        `At least ${needed.present} of the ${members.length} members must attend. A resolution needs a majority of those present.`,
      )
    : bilingual(
        `全体委员 ${members.length} 人：至少 ${needed.present} 人到会；每项决定至少 ${needed.agreed} 人同意，不按到会的人数算。`,
        `At least ${needed.present} of the ${members.length} members must attend. A resolution needs ${needed.agreed} votes in favour, regardless of attendance.`,
      );
export const describeEmptySeats = ({ members, seats, needed }: Meeting): Bilingual =>
  bilingual(
    `${seats} 个席位现在只有 ${members.length} 名委员。本系统按现有委员计算；如果按席位计算，要 ${needed.agreed_of_seats} 人同意。不到 ${needed.agreed_of_seats} 人同意的决定可能被质疑，请尽快补足委员。`,
    `Only ${members.length} of ${seats} seats are filled, and the majority here is based on the remaining members. Based on all seats, a majority would be ${needed.agreed_of_seats} votes. A resolution with fewer votes could be challenged, so fill the seats soon.`,
  );
export const TOO_FEW = bilingual(
  '在任的委员已经太少，不能再作出决定，应当重新选举业委会。',
  'Too few members remain, so they cannot make decisions. A new committee must be elected.',
);
export const formatAgendaReminder = (by: Bilingual): Bilingual =>
  bilingual(`还要把议程告知居委会，${by.zh}。`, `Also send the agenda to the residents’ committee ${by.en}.`);
export const describeNextMeeting = (day: Bilingual, time: string): Bilingual =>
  bilingual(`下一次会议：${day.zh} ${time}`, `Next meeting: ${day.en}, ${time}`);
export const describeLastMeeting = (day: Bilingual): Bilingual =>
  bilingual(`上一次是 ${day.zh}。`, `The last one was on ${day.en}.`);
export const countAbsentees = (count: number): Bilingual =>
  bilingual(`${count} 人缺席达到一半`, `${count} missed half`);
export const describeFirstMeeting = (due: Bilingual, isOverdue: boolean): Bilingual =>
  isOverdue
    ? bilingual(
        `推选主任的会议应在 ${due.zh}以前召开。已经开过的，按实际的日期补记；还没有开的，请尽快开。`,
        `The meeting to elect the committee director was due by ${due.en}. If it was held, record it with its actual date. Otherwise, hold it soon.`,
      )
    : bilingual(
        `推选主任的会议最晚 ${due.zh}召开。`,
        `The meeting to elect the committee director is due by ${due.en}.`,
      );
export function summarizeMeeting({ resolutions }: Meeting): Bilingual {
  const all = resolutions.length;
  const passed = resolutions.filter(({ verdict }) => hasPassed(verdict)).length;
  return all === 0
    ? bilingual('这次会议没有表决', 'Nothing was put to a vote')
    : bilingual(`表决 ${all} 项，${passed} 项获得多数同意`, `${passed} of ${all} resolutions won a majority`);
}
export const noticeHint = (days: number): Bilingual =>
  bilingual(`议程要在开会 ${days} 天前公告。`, `The agenda must be posted ${days} days before the meeting.`);
export const requestedMeetingHint = (days: number): Bilingual =>
  bilingual(
    `三分之一以上的委员提议的才填。系统会提醒您在 ${days} 天内开会。`,
    `Fill this in only if at least a third of the members asked for the meeting. You will be reminded to hold it within ${days} days.`,
  );
export const describeLateMeeting = (due: Bilingual): Bilingual =>
  bilingual(
    `委员提议的会议最晚 ${due.zh}召开，请把开会日期改早。`,
    `The meeting that members requested is due by ${due.en}. Choose an earlier date.`,
  );
export const describeOverdueMeeting = (due: Bilingual): Bilingual =>
  bilingual(
    `委员提议的会议应在 ${due.zh}以前召开，已经过了期限。请尽快开。`,
    `The meeting that members requested was due by ${due.en}. Hold it as soon as you can.`,
  );
export const describeShortNotice = (due: Bilingual): Bilingual =>
  bilingual(
    `议程本应最晚 ${due.zh}公告。不是首次会议或者急事的，请把会议改晚一些；仍然公告的，会议记录会写明实际的公告日期。`,
    `The agenda was due by ${due.en}. Postpone the meeting unless it is urgent or the committee’s first. If you go ahead, the minutes will show when the agenda was posted.`,
  );

export const describeDepartedMember = (name: string): Bilingual =>
  bilingual(
    `${name}在这次会以前已经离任，但会后才登记，所以仍算在全体委员里。他已经不能表决：即使到场，也只写在“列席的人”里。`,
    `${name} left before this meeting, but the departure was recorded later, so the seat still counts. They can no longer vote. If they attended, list them as a guest.`,
  );
