import { hasPublicAddress } from '../../base/service.ts';
import { withTitles } from '../../base/titles.ts';
import { bilingualIf } from '../../i18n/conditional.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  heading: bilingual('公告与张贴', 'Notices'),
  now: bilingual('现在要做的', 'To do now'),
  cancelled: bilingual('这次表决已经取消，没有公告要写。', 'This poll was cancelled; there are no notices to write.'),
  nothing: bilingual('这次表决现在没有要写、要贴的公告。', 'There are no notices to write or post for this poll now.'),
  all: bilingual('全部公告，按先后次序', 'All notices, in order'),
  notice: bilingual('公告', 'Notice'),
  state: bilingual('情况', 'Status'),
  record: bilingual('原来的公告和张贴记录', 'The notice and its posting record'),
  write: bilingual('起草', 'Draft it'),
  late: bilingual('补写', 'Write it now'),
  another: bilingual('再写一份', 'Write another'),
  goOn: bilingual('接着写', 'Continue writing'),
  hang: bilingual('去张贴、拍照', 'Post and photograph it'),
  spare: bilingual('别的公告，需要时再写', 'Other notices, if you need them'),
  ready: bilingual('草稿写完了，还没有定稿', 'the draft is complete, but not final'),
  onlyStaff: withTitles(({ chair, member }) =>
    bilingual(`公告由${chair.zh}和${member.zh}起草。`, `The ${chair.en} and members write notices.`),
  ),
  corrects: bilingual('更正', 'Correction'),

  back: bilingual('全部公告', 'All notices'),
  checkGroup: bilingual(
    '请对照筹备组真正的名单，核对组长和成员的姓名。不对的、漏掉的，在定稿前改过来。',
    'Check the names of the chair and members against the group’s official list. Correct any mistakes or omissions before finalising.',
  ),
  toNextStep: bilingual('去看下一步', 'Next step'),
  days: bilingual('公告说的是哪几天', 'Dates covered by the notice'),
  from: bilingual('从', 'From'),
  until: bilingual('到（当天算在内）', 'To (inclusive)'),
  daysChange: bilingual('改了日期，正文里的日期会跟着改。', 'The dates in the text update automatically.'),
  redo: bilingual(
    '投票时间改过了。请删掉这份草稿，重新起草。',
    'The voting dates have changed. Discard this draft and start a new one.',
  ),
  places: bilingual('贴在哪里', 'Posting locations'),
  placesHint: bilingual(
    '每行一个位置，下一份公告会沿用。全部附件只贴一处：写了大门等楼栋以外的位置，就贴在那里，否则贴在第一行。',
    'One location per line. The next notice reuses them. The attachments go to the first location that is not a building, such as the gate, or else to the first line.',
  ),
  save: bilingual('保存草稿', 'Save the draft'),
  saved: bilingual('草稿已经保存', 'Draft saved'),
  discard: bilingual('删掉草稿', 'Discard the draft'),
  discardAsk: bilingual(
    '删掉以后找不回来。公告可以重新起草。',
    'This cannot be undone, but you can start a new draft.',
  ),
  discarded: bilingual('草稿已经删掉', 'Draft discarded'),
  chairOnly: withTitles(({ chair }) =>
    bilingual(`写好以后，请${chair.zh}来定稿。`, `When it is ready, ask the ${chair.en} to finalise it.`),
  ),
  incomplete: bilingual('还不能定稿：请改标出来的地方。', 'Please correct the highlighted problems before finalising.'),

  together: bilingual('一起办', 'Prepare them together'),
  togetherNote: bilingual(
    '这几份公告一起打印、并排贴，每个位置拍一张照片就够了。',
    'Print these notices together and post them side by side. One photo of each location is enough.',
  ),
  edit: bilingual('修改文字', 'Edit the text'),
  freezeOne: bilingual('读过了，定稿', 'Finalise and print'),
  freezeAll: bilingual('都读过了，一起定稿', 'I have read them: finalise all'),
  freezeWithStep: bilingual('读过了，同时定稿、打印', 'I have read this: finalise and print it too'),
  photoOfAll: bilingual('请把这几份公告拍在同一张照片里。', 'Make sure that each photo shows all of these notices.'),
  openAlone: bilingual(
    '要看全文、写更正，或者有一份不见了，请打开那一份：',
    'Open a notice to read it, correct it or report it missing:',
  ),

  staleContact: bilingual(
    '公告里写着“筹备组”，这次却不是筹备组召集。如果是上一次留下的联系人，请先改公告再定稿；表决事项里的“业主找谁帮忙”也要改。',
    'The notice mentions the preparatory group, which is not convening this poll. If the contact is left over from the last poll, change it here and under “Contact for owners” on the questions page.',
  ),
  freezeForever: bilingual(
    '定稿以后，一个字也不能再改，也不能收回。写错了，只能再贴一份更正公告。',
    'After this, the notice cannot be edited or withdrawn. To fix a mistake, you must post a correction.',
  ),
  freezePublic: bilingualIf(
    hasPublicAddress,
    bilingual(
      '一定稿，所有人在公开页上就能看到全文。',
      'Once the notice is final, everybody can read it on the public page.',
    ),
    bilingual('定稿以后，请打印、张贴。', 'Once the notice is final, print and post it.'),
  ),
  frozenNow: bilingual(
    '已经定稿。现在打印、张贴、拍照。',
    'The notice is final. Now print it, post it and take the photos.',
  ),

  print: bilingual('打印', 'Print (in Chinese)'),
  printStep: bilingual('一、打印', '1. Print'),
  hangStep: bilingual('二、张贴并拍照', '2. Post it and take photos'),
  hangOnly: bilingual('张贴并拍照', 'Post it and take photos'),
  hangNote: bilingualIf(
    hasPublicAddress,
    bilingual(
      '用手机扫码打开这一页并登录，到了地方贴好，就在那一行点“拍照”。照片证明公告贴过。',
      'Scan the code to open this page on your phone, and sign in. Post the notice at each location, then tap “Photo” in that row. The photo proves that it was posted.',
    ),
    bilingual(
      '贴好以后拍照，把照片传到这台电脑，再在那一行选照片。照片证明公告贴过。',
      'Photograph the notice at each location, copy the photos to this computer, and upload each in the matching row. They prove that it was posted.',
    ),
  ),
  toPhone: bilingual('在手机上打开这一页的二维码', 'Code that opens this page on a phone'),
  batch: bilingual('一次上传多张照片', 'Upload several photos at once'),
  batchCheck: bilingual(
    '请核对照片和位置，不对的点“传错了，重传”。',
    'Check each photo against its location, and use “Wrong photo” to correct it.',
  ),
  replace: bilingual('传错了，重传', 'Wrong photo'),
  photo: bilingual('拍照', 'Photo'),
  photoOfNotice: bilingual('贴出的公告的照片', 'Photo of the posted notice'),
  album: bilingual('选照片', 'Choose a photo'),
  again: bilingual('再传一次', 'Send it again'),
  kept: bilingual('照片还在，没有传上去。', 'The photo has been kept, but was not uploaded.'),
  sending: bilingual('正在上传…', 'Sending…'),
  gone: bilingual('不见了，拍照记下', 'Report it missing with a photo'),
  isGone: bilingual('公告不见了，请重新贴好再拍照', 'The notice is missing. Post it again and take a photo.'),
  see: bilingual('看照片', 'See the photo'),
  seeNote: bilingual(
    '传错的照片删不掉，也会放进备案包。看照片会写进操作记录。',
    'A wrong photo cannot be deleted, and is part of the filing too. Viewing a photo is logged.',
  ),
  allHang: bilingual('每个位置都有照片了。', 'All locations have been photographed.'),
  mustHang: bilingual(
    '会议公告贴满规定的天数，投票才能开始。',
    'Voting begins only after the meeting notice has been posted for the period required by law.',
  ),
  lateForOpening: bilingual(
    '已经晚了：投票到时间不会自动开始。请马上贴好、拍照；“今天”会告诉您哪天能开始，怎样通知业主。',
    'The notice is late, so voting will not open automatically. Post and photograph it now. “Today” will then show when voting can open and how to tell the owners.',
  ),
  unfilled: bilingual('这里还没有填。', 'This field is required.'),
  wrongDay: bilingual('请核对年份：要填今天或以前的日期。', 'Check the year. The date must be today or earlier.'),
  text: bilingual('公告全文', 'The text of the notice'),
  mistake: bilingual('发现写错了', 'Found a mistake?'),
  mistakeNote: bilingual(
    '定稿的公告不能改。可以写一份更正公告，贴在旁边。',
    'A final notice cannot be changed. Write a correction and post it alongside.',
  ),
  correct: bilingual('写更正公告', 'Write a correction'),
  postChoices: bilingual(
    '当地要求公布每户的选择，系统印不出这份名单。请照着签了名的选票，按房号另抄一份，和结果公告一起张贴、拍照。',
    'Local law requires each flat’s choices to be posted, and Yepiao cannot print them. List them by flat from the signed ballots, and post and photograph that list with the result notice.',
  ),
  wasCorrected: bilingual('这份公告后来有更正。', 'This notice was corrected later.'),
} satisfies Record<string, Bilingual>;

export const PARTS: Readonly<Record<string, Bilingual>> = {
  title: bilingual('标题', 'Title'),
  salutation: bilingual('称呼', 'Salutation'),
  legal_basis: bilingual('法律依据', 'Legal basis'),
  matter: bilingual('事项', 'Subject'),
  time_window: bilingual('时间', 'Time'),
  place_and_way: bilingual('地点和方式', 'Place and method'),
  counting_rules: bilingual('计票规则', 'Counting rules'),
  effect_of_silence: bilingual('不投票的后果', 'Effect of not voting'),
  objections: bilingual('异议', 'Objections'),
  annexes: bilingual('附件', 'Attachments'),
  signature: bilingual('落款', 'Signature'),
};

export const roundHeading = (count: number): Bilingual =>
  bilingual(`一起贴的 ${count} 份公告`, `${count} notices to post together`);
export const missingPlaces = (count: number): Bilingual =>
  bilingual(`还差 ${count} 处照片`, `${count} photo${count === 1 ? '' : 's'} missing`);
export const missingParts = (count: number): Bilingual =>
  bilingual(`草稿，还差 ${count} 处`, `a draft, ${count} thing${count === 1 ? '' : 's'} missing`);
export const describePostingDeadline = (day: Bilingual): Bilingual =>
  bilingual(`最晚 ${day.zh}，要全部贴好、拍好照。`, `Post and photograph it at every location by ${day.en}.`);
export const postedAt = (time: Bilingual): Bilingual =>
  bilingual(`${time.zh} 已全部贴出`, `Posted at all locations on ${time.en}`);
export const describePhotoMismatch = (photos: number, places: number): Bilingual =>
  bilingual(
    `没有上传：选了 ${photos} 张，还差 ${places} 个位置。请每个位置选一张，或者在那一行选照片。`,
    `Nothing was uploaded, because you chose ${photos} for ${places} locations. Choose one photo for each, or use the rows below.`,
  );
export const photosCount = (done: number, all: number): Bilingual =>
  bilingual(`${all} 个位置，${done} 个已拍照`, `${done} of ${all} locations photographed`);
