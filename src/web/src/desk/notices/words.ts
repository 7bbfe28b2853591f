import { said, type Said } from '../../audit/said.ts';
import { saidIf } from '../../base/said-if.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { withTitles } from '../../base/titles.ts';

export const T = {
  heading: said('公告与张贴', 'Notices'),
  now: said('现在要做的', 'To do now'),
  cancelled: said('这次表决已经取消，没有公告要写。', 'This poll was cancelled; there are no notices to write.'),
  nothing: said('这次表决现在没有要写、要贴的公告。', 'There are no notices to write or post for this poll now.'),
  all: said('全部公告，按先后次序', 'All notices, in order'),
  notice: said('公告', 'Notice'),
  state: said('情况', 'Status'),
  record: said('原来的公告和张贴记录', 'The notice and its posting record'),
  write: said('起草', 'Draft it'),
  late: said('补写', 'Write it now'),
  another: said('再写一份', 'Write another'),
  goOn: said('接着写', 'Continue writing'),
  hang: said('去张贴、拍照', 'Post and photograph it'),
  spare: said('别的公告，需要时再写', 'Other notices, if you need them'),
  ready: said('草稿写完了，还没有定稿', 'the draft is complete, but not final'),
  onlyStaff: withTitles(({ chair, member }) =>
    said(`公告由${chair.zh}和${member.zh}起草。`, `The ${chair.en} and members write notices.`),
  ),
  corrects: said('更正', 'Correction'),

  back: said('全部公告', 'All notices'),
  checkGroup: said(
    '请对照筹备组真正的名单，核对组长和成员的姓名。不对的、漏掉的，在定稿前改过来。',
    'Check the names of the chair and members against the group’s official list. Correct any mistakes or omissions before finalising.',
  ),
  filled: said('都填好了，请把公告读一遍', 'Everything is filled in; please read the notice'),
  fillFirst: said('请先填这几项', 'Fill these in first'),
  draftNote: said(
    '草稿只有工作人员看得见。其余的已经按本次表决写好。',
    'Only staff can see this draft. The rest of the notice has been filled in for you.',
  ),
  reword: said('改公告的文字', 'Change the wording'),
  oldDate: said('落款的日期不是今天。', 'The notice is not dated today.'),
  toNextStep: said('去看下一步', 'Next step'),
  days: said('公告说的是哪几天', 'Dates covered by the notice'),
  from: said('从', 'From'),
  until: said('到（当天算在内）', 'To (inclusive)'),
  daysChange: said('改了日期，正文里的日期会跟着改。', 'The dates in the text update automatically.'),
  redo: said(
    '投票时间改过了。请删掉这份草稿，重新起草。',
    'The voting dates have changed. Discard this draft and start a new one.',
  ),
  places: said('贴在哪里', 'Posting locations'),
  placesHint: said(
    '每行一个位置，下一份公告会沿用。',
    'One location per line. The next notice will reuse these locations.',
  ),
  today: said('改成今天', 'Change to today'),
  save: said('保存草稿', 'Save the draft'),
  saved: said('草稿已经保存', 'Draft saved'),
  discard: said('删掉草稿', 'Discard the draft'),
  discardAsk: said('删掉以后找不回来。公告可以重新起草。', 'This cannot be undone, but you can start a new draft.'),
  discarded: said('草稿已经删掉', 'Draft discarded'),
  check: said('写好了，定稿', 'Finalise the notice'),
  chairOnly: withTitles(({ chair }) =>
    said(`写好以后，请${chair.zh}来定稿。`, `When it is ready, ask the ${chair.en} to finalise it.`),
  ),
  warned: said('请先看下面的提醒', 'Please read the warning below first'),
  doubtful: said('有一处像是写错了，请核对', 'Something looks mistyped; please check it'),
  incomplete: said('还不能定稿：请改标出来的地方。', 'Please correct the highlighted problems before finalising.'),

  together: said('一起办', 'Prepare them together'),
  togetherNote: said(
    '这几份公告一起打印、并排贴，每个位置拍一张照片就够了。',
    'Print these notices together and post them side by side. One photo of each location is enough.',
  ),
  postOne: said('贴出这份公告', 'Post this notice'),
  editOne: said('修改文字', 'Edit the text'),
  freezeOne: said('读过了，定稿', 'Finalise and print'),
  freezeAll: said('都读过了，一起定稿', 'I have read them: finalise all'),
  editAlone: said('修改这一份，或者单独定稿', 'Edit or finalise this notice separately'),
  photoOfAll: said('请把这几份公告拍在同一张照片里。', 'Make sure that each photo shows all of these notices.'),
  openAlone: said(
    '要看全文、写更正，或者有一份不见了，请打开那一份：',
    'Open a notice to read it, correct it or report it missing:',
  ),

  freeze: said('定稿', 'Finalise'),
  staleContact: said(
    '公告里写着“筹备组”，这次却不是筹备组召集。如果是上一次留下的联系人，请先改公告再定稿；表决事项里的“业主找谁帮忙”也要改。',
    'The notice mentions the preparatory group, which is not convening this poll. If the contact is left over from the last poll, change it here and under “Contact for owners” on the questions page.',
  ),
  freezeForever: said(
    '定稿以后，一个字也不能再改，也不能收回。写错了，只能再贴一份更正公告。',
    'After this, the notice cannot be edited or withdrawn. To fix a mistake, you must post a correction.',
  ),
  freezePublic: saidIf(
    hasPublicAddress,
    said(
      '一定稿，所有人在公开页上就能看到全文。',
      'Once the notice is final, everybody can read it on the public page.',
    ),
    said('定稿以后，请打印、张贴。', 'Once the notice is final, print and post it.'),
  ),
  freezeRead: said('请从头到尾读一遍：', 'Please read it from beginning to end:'),
  freezeBack: said('再改改', 'Keep editing'),
  frozenNow: said(
    '已经定稿。现在打印、张贴、拍照。',
    'The notice is final. Now print it, post it and take the photos.',
  ),

  print: said('打印', 'Print (in Chinese)'),
  printStep: said('一、打印', '1. Print'),
  printNote: said('每个位置一份，盖章后张贴。', 'Print and stamp one copy per location.'),
  annexNote: said('附件贴在公告旁边。', 'Post the attachments beside it.'),
  rollNote: said(
    '附件是名册，按楼栋分页：各栋贴本栋的那几张。',
    'The attached roll is split by building. Post each building’s pages at that building.',
  ),
  printAll: said('打印公告和附件', 'Print it with its attachments (in Chinese)'),
  printAlone: said('只打印公告', 'Print the notice alone (in Chinese)'),
  hangStep: said('二、张贴并拍照', '2. Post it and take photos'),
  hangOnly: said('张贴并拍照', 'Post it and take photos'),
  hangNote: saidIf(
    hasPublicAddress,
    said(
      '用手机扫码打开这一页并登录，到了地方贴好，就在那一行点“拍照”。照片证明公告贴过。',
      'Scan the code to open this page on your phone, and sign in. Post the notice at each location, then tap “Photo” in that row. The photo proves that it was posted.',
    ),
    said(
      '贴好以后拍照，把照片传到这台电脑，再在那一行选照片。照片证明公告贴过。',
      'Photograph the notice at each location, copy the photos to this computer, and upload each in the matching row. They prove that it was posted.',
    ),
  ),
  toPhone: said('在手机上打开这一页的二维码', 'Code that opens this page on a phone'),
  batch: said('一次上传多张照片', 'Upload several photos at once'),
  batchCheck: said(
    '请核对每张照片是哪个位置，上传以后不能改。张贴时间按上传的时间算。',
    'Check the location of each photo, because you cannot change it later. The upload time counts as the posting time.',
  ),
  skip: said('不用这张', 'Leave this one out'),
  photo: said('拍照', 'Photo'),
  photoOfNotice: said('贴出的公告的照片', 'Photo of the posted notice'),
  album: said('选照片', 'Choose a photo'),
  again: said('再传一次', 'Send it again'),
  kept: said('照片还在，没有传上去。', 'The photo has been kept, but was not uploaded.'),
  sending: said('正在上传…', 'Sending…'),
  gone: said('不见了，拍照记下', 'Report it missing with a photo'),
  isGone: said('公告不见了，请重新贴好再拍照', 'The notice is missing. Post it again and take a photo.'),
  see: said('看照片', 'See the photo'),
  seeNote: said('看照片会写进操作记录。', 'Viewing a photo is logged.'),
  allHang: said('每个位置都有照片了。', 'All locations have been photographed.'),
  done: said('已经拍照的位置', 'Locations with a photo'),
  missing: said('还没有照片的位置', 'Locations without a photo'),
  mustHang: said(
    '会议公告贴满规定的天数，投票才能开始。',
    'Voting begins only after the meeting notice has been posted for the period required by law.',
  ),
  lateForOpening: said(
    '已经晚了：投票到时间不会自动开始。请马上贴好、拍照；“今天”会告诉您哪天能开始，怎样通知业主。',
    'The notice is late, so voting will not open automatically. Post and photograph it now. “Today” will then show when voting can open and how to tell the owners.',
  ),
  unfilled: said('这里还没有填。', 'This field is required.'),
  text: said('公告全文', 'The text of the notice'),
  mistake: said('发现写错了', 'Found a mistake?'),
  mistakeNote: said(
    '定稿的公告不能改。可以写一份更正公告，贴在旁边。',
    'A final notice cannot be changed. Write a correction and post it alongside.',
  ),
  correct: said('写更正公告', 'Write a correction'),
  wasCorrected: said('这份公告后来有更正。', 'This notice was corrected later.'),
} satisfies Record<string, Said>;

export const PARTS: Readonly<Record<string, Said>> = {
  title: said('标题', 'Title'),
  salutation: said('称呼', 'Salutation'),
  legal_basis: said('法律依据', 'Legal basis'),
  matter: said('事项', 'Subject'),
  time_window: said('时间', 'Time'),
  place_and_way: said('地点和方式', 'Place and method'),
  counting_rules: said('计票规则', 'Counting rules'),
  effect_of_silence: said('不投票的后果', 'Effect of not voting'),
  objections: said('异议', 'Objections'),
  annexes: said('附件', 'Attachments'),
  signature: said('落款', 'Signature'),
  date: said('日期', 'Date'),
};

export const roundHeading = (count: number): Said =>
  said(`一起贴的 ${count} 份公告`, `${count} notices to post together`);
export const missingPlaces = (count: number): Said =>
  said(`还差 ${count} 处照片`, `${count} photo${count === 1 ? '' : 's'} missing`);
export const missingParts = (count: number): Said =>
  said(`草稿，还差 ${count} 处`, `a draft, ${count} thing${count === 1 ? '' : 's'} missing`);
export const describePostingDeadline = (day: Said): Said =>
  said(`最晚 ${day.zh}，要全部贴好、拍好照。`, `Post and photograph it at every location by ${day.en}.`);
export const postedAt = (time: Said): Said => said(`${time.zh} 已全部贴出`, `Posted at all locations on ${time.en}`);
export const sendPhotos = (count: number): Said => said(`上传 ${count} 张`, `Upload ${count}`);
export const photosCount = (done: number, all: number): Said =>
  said(`${all} 个位置，${done} 个已拍照`, `${done} of ${all} locations photographed`);
