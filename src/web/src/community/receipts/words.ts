import { bilingual, type Bilingual } from '../../i18n/text.ts';

export const TEXTS = {
  receipt: bilingual('回执', 'Receipt'),
  entry: bilingual('记录', 'Entry'),
  time: bilingual('时间', 'Time'),
  scanToCheck: bilingual('扫码查记录有没有被改', 'Scan it to see whether the entry was changed'),
  noName: bilingual('图上不写姓名，也不写选择', 'It does not show your name or choice'),
  why: bilingual(
    '请存好这张回执。以后记录如果被改，凭它就查得出来。',
    'Keep this receipt. It reveals any later change to your entry.',
  ),
  picture: bilingual('要保存的图片', 'Receipt picture'),
  hold: bilingual(
    '微信里存不下来的，按住图片，选“保存图片”。',
    'If saving fails (common in WeChat), press and hold the picture and choose “Save”.',
  ),
  fingerprint: bilingual('小区印记（不用记，核对时和楼道海报比对）', 'Fingerprint (should match the poster)'),
  save: bilingual('保存回执图片', 'Save the receipt'),
  check: bilingual('核对这张回执', 'Check this receipt'),
  notDrawn: bilingual(
    '这部手机画不出图片，请点“核对这张回执”，收藏那一页。',
    'This phone cannot draw the picture. Check the receipt, and bookmark that page.',
  ),
  unsound: bilingual(
    '这张回执和本页显示的内容对不上。请保存回执图片，给本页截屏，一起交给居委会或街道。',
    'This receipt does not match what the page shows. Save it, take a screenshot, and give both to the subdistrict office.',
  ),
  renewed: bilingual(
    '每改一次都有新回执，请保存最新的一张。旧回执只管改以前的那一条。',
    'Each change has a new receipt: save the newest. An old one covers only the old entry.',
  ),
  choose: bilingual('您家有几条记录，每条一张回执', 'Your home has several entries, each with a receipt'),
} satisfies Record<string, Bilingual>;

export const getResponseLabel = (number: number): Bilingual => bilingual(`第 ${number} 条记录`, `Entry ${number}`);
export const formatEntryNumber = (number: number): Bilingual => bilingual(`第 ${number} 条`, `No. ${number}`);
export const getReceiptTitle = (kind: Bilingual): Bilingual => bilingual(`${kind.zh}回执`, `${kind.en}: receipt`);
