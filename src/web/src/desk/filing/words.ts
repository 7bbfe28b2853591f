import { withTitles } from '../../base/titles.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

/** The printouts that the server adds to the bundle automatically. */
export const ATTACHED = {
  checklist: bilingual('材料清单', 'checklist'),
  details: bilingual('明细表', 'list of participants'),
  whereabouts: bilingual('“选票在哪里”', '“Where are the ballots?”'),
};

/** The events in a filing, each with the label of its text field. */
export const EVENTS = {
  asked: {
    name: bilingual('要求另交材料', 'Requested another document'),
    text: bilingual('材料名称（会加进清单）', 'Document name (added to the checklist)'),
  },
  handed_in: {
    name: bilingual('已递交', 'Submitted'),
    text: bilingual('收件回执的编号（可以不填）', 'Receipt number (optional)'),
  },
  returned: {
    name: bilingual('退回补正', 'Returned for correction'),
    text: bilingual('要补正什么', 'Required corrections'),
  },
  accepted: {
    name: bilingual('准予备案', 'Accepted'),
    text: bilingual('备案编号（可以不填）', 'Filing number (optional)'),
  },
  refused: { name: bilingual('不予备案', 'Refused'), text: bilingual('理由', 'Reason') },
};
export type OfficeEvent = keyof typeof EVENTS;

export const TEXTS = {
  beforeCorrection: bilingual('这是更正以前的结果。', 'This was before the result was corrected.'),
  beforeCount: bilingual(
    '这个日期在计票以前，不算数。请删去这一条，按实际的日期重记。',
    'This entry is dated before the count, so it is ignored. Delete it and enter the correct date.',
  ),
  heading: bilingual('备案', 'Filing'),
  download: bilingual('下载备案包', 'Download the bundle'),
  fileName: bilingual('备案包.zip', 'filing.zip'),
  chairHasAreas: withTitles(({ chair }) =>
    bilingual(
      `汇总表和备案包里有不公开的精确面积，请${chair.zh}打印、下载。`,
      `The summary and the bundle contain exact areas, so the ${chair.en} prints and downloads them.`,
    ),
  ),
  printAll: bilingual('全部打印', 'Print all (in Chinese)'),
  allSheets: bilingual('备案材料', 'Filing documents'),
  remedy: bilingual('去处理', 'Resolve'),
  boxPhotos: bilingual('开箱照片', 'Photos of the ballot box opening'),

  paper: bilingual('材料', 'Document'),
  print: bilingual('打印', 'Print'),
  printColumn: bilingual('打印', 'Print (in Chinese)'),
  printOne: ({ zh, en }: Bilingual) => bilingual(`打印${zh}`, `Print (in Chinese): ${en}`),
  afterCount: bilingual('计票以后', 'after the count'),
  ownPaper: bilingual('自己准备', 'provide your own'),
  uploadSigned: bilingual('签字后上传', 'Signed copy'),
  upload: bilingual('上传', 'Upload'),
  uploadAll: bilingual('一起上传', 'Upload together'),
  whichPapers: (count: number) =>
    bilingual(`这 ${count} 个文件里，有哪些签好字的材料？`, 'Which signed documents did you choose?'),
  allPapers: bilingual('全都有', 'All of these'),
  tooFewPages: bilingual(
    '照片比勾选的材料还少。请只勾拍到了的材料。',
    'There are fewer photos than documents. Tick only those that you photographed.',
  ),
  together: bilingual('和别的材料一起上传的文件', 'Files uploaded with other documents'),
  downloading: bilingual('材料齐了，备案包正在下载。', 'All documents are ready, and the bundle is downloading.'),
  uploadFirst: bilingual('先传这一份', 'this one first'),
  files: (count: number) => bilingual(`${count} 个文件`, `${count} ${count === 1 ? 'file' : 'files'}`),
  state: bilingual('状态', 'Status'),
  ready: bilingual('已备好', 'Ready'),
  readyOf: (ready: number, all: number) => bilingual(`${ready} / ${all} 份`, `${ready} of ${all}`),
  missing: bilingual('还没有', 'Missing'),
  outdatedPaper: bilingual('结果变了，要重新上传', 'Outdated: upload a new one'),
  privacyWarning: bilingual(
    '备案包有个人信息，只交街道，不要发到群里。',
    'The bundle contains personal data. Give it only to the subdistrict office.',
  ),
  askOffice: bilingual(
    '清单上是常见的材料。请先问街道还要什么。',
    'These are the usual documents. Ask the office what else it wants.',
  ),

  minutes: bilingual('填写会议记录', 'Write the minutes'),
  change: bilingual('修改', 'Change'),
  minutesHint: bilingual(
    '日期、人数、面积和决定由系统写好，这里只填系统不知道的。',
    'Dates, figures and decisions are filled in for you.',
  ),
  host: bilingual('主持人', 'Chaired by'),
  recorder: bilingual('记录人', 'Minutes taken by'),
  guests: bilingual('列席的单位和人员（可以不填）', 'Also present (optional)'),
  remarks: bilingual('其他要记的事（可以不填）', 'Anything else (optional)'),
  saved: bilingual('会议记录已保存。', 'Minutes saved.'),

  attached: bilingual('系统附上的材料', 'Included automatically'),
  attachedHint: bilingual('不用上传', 'no upload needed'),
  bundleContents: bilingual(
    '明细表、公告、张贴照片和送达登记表都在备案包里。街道要纸的：解压备案包，打开里面的“全部打印.html”。',
    'The bundle also includes the list of participants, the notices, photos of them on display, and the delivery register. To print everything, unzip it and open the combined HTML file.',
  ),
  warnings: (count: number) => bilingual(`${count} 条提醒`, `${count} ${count === 1 ? 'warning' : 'warnings'}`),
  warningsHint: bilingual('会写在材料清单上', 'printed on the checklist'),
  basis: bilingual('期限的依据', 'Source of the deadline'),

  office: bilingual('街道怎么说', 'The office’s response'),
  handIn: bilingual('递交', 'Submit'),
  handInAgain: bilingual('再次递交', 'Resubmit'),
  acceptAndTell: bilingual('准予备案，告诉业主', 'Once accepted, tell the owners'),
  tellOwners: bilingual('告诉业主', 'Tell the owners'),
  recordHandedIn: bilingual('记下已递交', 'Record the submission'),
  recordHandedInAgain: bilingual('记下再次递交', 'Record another submission'),
  recordAnswer: bilingual('记下街道的答复', 'Record the office’s answer'),
  recordAsked: bilingual('记下街道另外要的材料', 'Add a document that the office wants'),
  event: bilingual('街道的答复', 'Response'),
  officeName: bilingual('受理单位', 'Office'),
  day: bilingual('哪一天', 'Date'),
  record: bilingual('记下来', 'Save'),
  remove: bilingual('记错了，删除', 'Delete this entry'),
  removeNote: bilingual(
    '这一条和附在它上面的文件会删除，不能恢复。别的材料不受影响。',
    'This entry and its files will be permanently deleted. Other documents are not affected.',
  ),
  answer: bilingual('收件回执和书面答复', 'Receipts and written answers'),
  finish: bilingual('最后一步：公开“已经备案”', 'Last step: make the filing public'),
  chairFinishes: withTitles(({ chair }) =>
    bilingual(`请${chair.zh}在这一页公开“已经备案”。`, `The ${chair.en} makes the filing public on this page.`),
  ),

  filed: bilingual('以往的表决', 'Past polls'),
  newPoll: bilingual('新建表决', 'New poll'),
  readOnlyNote: bilingual(
    '这一页由小区的工作人员填写。街道的答复请直接告诉他们。',
    'The community’s staff maintain this page. Please give them the office’s response directly.',
  ),
  toProgress: bilingual('看进度', 'View progress'),
  toCancelled: bilingual('查看或重新开始', 'View or start again'),
  noneFiled: bilingual(
    '还没有哪次业主大会表决办完。结果生效以后，它的结果和材料会留在这里。记名表决在“意见与签名”里。',
    'No poll has a final result yet. Recorded votes are under “Asking owners”.',
  ),
  result: bilingual('结果', 'Result'),
};
