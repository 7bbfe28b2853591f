/** The texts of the nomination form. */
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  title: bilingual('报名参选', 'Nomination'),
  nameRemark: bilingual('（和房产证上一样）', ' (as on the title deed)'),
  phoneRemark: bilingual('（选填，不公开）', ' (optional, not published)'),

  statementsHeading: bilingual('您是否有这些情况？', 'Do any of these apply?'),
  statementsIntro: bilingual('只给审查的人看。', 'Only the reviewers see this.'),
  yesOrNo: bilingual('请选“是”或“否”', 'Choose yes or no'),
  mayContinue: bilingual(
    '选了“是”也可以报名，能不能当候选人，由审查的人决定。',
    'You can still submit the form. The reviewers decide whether you can stand.',
  ),

  basicsHeading: bilingual('您的基本情况', 'About you'),
  birth: bilingual('出生年月', 'Date of birth'),
  birthRemark: bilingual('（只公开年龄段）', ' (only your age band is published)'),
  birthYear: bilingual('出生年份', 'Birth year'),
  birthMonth: bilingual('出生月份', 'Birth month'),
  year: bilingual('年', 'year'),
  month: bilingual('月', 'month'),
  yearWrong: bilingual('请填出生年份，如 1962', 'Enter your year of birth, such as 1962'),
  monthWrong: bilingual('请填出生月份，1 到 12', 'Enter your month of birth, from 1 to 12'),
  political: bilingual('政治面貌', 'Political status'),
  politicalRemark: bilingual('（选填，会公开）', ' (optional, published)'),
  education: bilingual('文化程度', 'Education'),

  profileHeading: bilingual('向邻居介绍自己', 'Introduce yourself'),
  profileIntro: bilingual('这一页会公开，一两句就行。', 'This is published. A sentence or two will do.'),
  occupation: bilingual('职业或专长', 'Occupation'),
  resumeMissing: bilingual('请写一两句', 'Write a sentence or two'),

  portraitHeading: bilingual('让邻居认出您', 'Add your photo'),
  portraitIntro: bilingual('请用正面、光线好的照片。', 'Face the camera in good light.'),
  retake: bilingual('重拍', 'Retake'),
  keepPhoto: bilingual('还用原来的照片', 'Keep my earlier photo'),
  usePhoto: bilingual('就用这张', 'Use this photo'),

  previewHeading: bilingual('通过后，这样公开', 'What will be published'),
  changeSender: bilingual('改姓名房号', 'Edit name or flat'),
  changePhoto: bilingual('换照片', 'Change photo'),
  addPhoto: bilingual('加照片', 'Add a photo'),
  changeProfile: bilingual('改介绍', 'Edit text'),
  namesakes: bilingual(
    '有人同名时，会加上单元或房号。',
    'If a candidate has the same name, your stairwell or flat is added.',
  ),
  earlierPhoto: bilingual('您已经交的照片，也会公开。', 'The photo that you sent earlier is also published.'),
  consent: bilingual('我同意公开以上内容', 'I agree to publish this'),
  consentMissing: bilingual('同意公开，才能报名', 'You must agree in order to stand'),

  nominee: bilingual('报名人', 'Nominee'),
  statements: bilingual('五项情况', 'The five questions'),
  noneApply: bilingual('都没有', 'None apply'),
  basics: bilingual('基本情况', 'About you'),
  published: bilingual('公开的内容', 'Published'),
  photoAndProfile: bilingual('照片和介绍', 'Photo and introduction'),
  onlyProfile: bilingual('介绍，没有照片', 'Introduction, no photo'),
  pledge: bilingual(
    '我承诺：以上内容属实；当选后遵守法律和管理规约，公正办事，不谋私利。',
    'I pledge that this is true. If elected, I will follow the law and rules, act fairly and seek no personal gain.',
  ),
  pledgeMissing: bilingual('请先勾选承诺', 'Please tick the pledge'),
  reviewsAgain: bilingual('保存以后，要重新审查。', 'If you save, your form is reviewed again.'),
  publishesAgain: bilingual(
    '您已经在公布的名单上。保存以后要重新审查，整份名单也要重新公示，投票可能因此推迟。',
    'You are on the published list. If you save, your form is reviewed again and the whole list must be republished, which may delay the vote.',
  ),
  saveChanges: bilingual('保存修改', 'Save the changes'),
  discardChanges: bilingual('不改了', 'Discard the changes'),
} satisfies Record<string, Bilingual>;

/** The button names who acts, because a family shares a phone. */
export const standAs = (name: string): Bilingual => bilingual(`以${name}的名义报名`, `Stand as ${name}`);
