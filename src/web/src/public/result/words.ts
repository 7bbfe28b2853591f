/** What is said about a result. */
import { said, type Said } from '../../audit/said.ts';
import { area, count } from '../../base/figures.ts';
import { overHalf } from './majority.ts';
import type { Standing } from './ranking.ts';

export const W = {
  signedWords: said('下面是签了名的原文，其中的“当选”只指得票过半，这几位不就任。', 'In the signed text, “elected” only means that a candidate won a majority by number of owners and by area. Nobody takes a seat.'),
  tookPart: said('参与', 'Turnout:'),
  people: said('人数', 'People'),
  area: said('面积', 'Area'),
  rank: said('名次', 'Rank'),
  outcome: said('结果', 'Outcome'),
  provisional: said('暂列当选', 'provisional'),
  equalByArea: said('得票人数相同的，按面积排名。', 'Candidates with equal votes are ranked by area.'),
  rankedWithArea: said('按本次规则，排名也看面积。', 'Under this poll’s rules, area also affects the ranking.'),
  fewer: said('收起', 'Show fewer'),
  matters: said('表决事项', 'Proposals'),
  otherMatters: said('其他事项', 'Proposals'),
  markMeans: said('同意的比例，竖线是通过所需', 'Share in favour; the line marks the majority needed'),
  favour: said('同意', 'in favour'),
  unanswered: said('空白、无效', 'blank or invalid'),
  half: said('须过半', 'To pass: more than half'),
  threeQuarters: said('须四分之三', 'To pass: three quarters'),

  law: said('法律表述', 'Legal wording'),
  article: said('民法典第 278 条', 'Civil Code 278'),
  compared: said('对照：空白票、无效票换一种算法，', 'For comparison, if blank and invalid ballots were counted differently: '),
  same: said('结论相同', 'the same conclusion'),
  differs: said('结论不同', 'a different conclusion'),

  figures: said('全部数字', 'All figures'),
  figuresHint: said('人数、面积和占比', 'people, area, shares'),
  peopleShare: said('人数占比', 'Share of people'),
  areaShare: said('面积占比', 'Share of area'),
  entitled: said('有表决权的全体业主', 'all eligible owners'),
  tookPartOfAll: said('参与表决（占全体）', 'turnout'),
  blank: said('空白票', 'blank'),
  invalid: said('无效票', 'invalid'),
  shares: said('各选项的占比，按参与表决的人数和面积计算。', 'Percentages are of those who took part.'),
  ranges: said('面积的范围由人数算出：最少是同样多户最小的房子，最多是同样多户最大的房子。', 'Each area range follows from the head count. It runs from that many of the smallest homes to that many of the largest.'),
  channels: said('怎么投的', 'Voting methods used'),
  electronic: said('自己用手机投：', 'On their own device:'),
  paper: said('纸质选票：', 'On paper:'),
  assisted: said('请人帮忙投：', 'With help:'),

  codes: said('校验码', 'Result code'),
  certificate: said('下载结果证书', 'Download the certificate'),
  digest: said('结果校验码（应与公告上印的相同）', 'Result code (it should match the posted notice)'),
  signedShort: said('签名已核对', 'signature checked'),
  signed: said('证书的签名是真的，内容和这一页相同', 'The signature is valid, and the certificate matches this page'),
  unsigned: said('证书的签名不对，或内容和这一页不同！请不要相信这一页，并告诉居委会', 'The certificate is invalid or does not match. Do not rely on this page, and tell the residents\' committee'),

  object: said('对结果有异议', 'Object to the result'),
  check: said('不放心？自己从头核对', 'Verify the result yourself'),
  record: said('下载选举档案', 'Download the record'),
  published: said('公布于', 'Published'),
} satisfies Record<string, Said>;

export const STANDINGS: Readonly<Record<Standing, Said>> = {
  elected: said('当选', 'elected'),
  unseated: said('过半，不就任', 'majority, but no seat'),
  drawn: said('抽签当选', 'elected by lot'),
  alternate: said('候补', 'alternate'),
  tied: said('得票相同', 'tied'),
  tiedAlternate: said('候补待定', 'alternate tie'),
  struck: said('不能当选', 'struck off'),
  outranked: said('名次在后', 'outranked'),
  notElected: said('未当选', 'not elected'),
  fewPeople: said('人数未过半', 'too few voters'),
  littleArea: said('面积未过半', 'too little area'),
  fewOfBoth: said('都未过半', 'no majority'),
};

const ANSWERS: Readonly<Record<string, Said>> = { favour: W.favour, against: said('反对', 'against'), abstain: said('弃权', 'abstain') };
/** The certificate names the answers of a matter in English, and those of a choice as the ballot does. */
const LAST_ANSWERS = [said('都不同意', 'none of them'), said('弃权', 'abstain')];
export const answerName = (name: string): Said => ANSWERS[name] ?? LAST_ANSWERS.find(({ zh }) => zh === name) ?? said(name, name);

export const seatsOf = (candidates: number, seats: number): Said =>
  said(`${candidates} 选 ${seats}，人数和面积都要过半（竖线）`, `${seats} seats, ${candidates} candidates; both bars must pass the line`);
/** In the head of a column a line breaks before the bracket, not within it. */
const unbroken = (words: Said): Said => ({ ...words, zh: words.zh.replace(/ /g, '\u00a0') });
export const peopleNeeded = (least: number): Said => unbroken(said(`人数（过半要 ${count(least)} 人）`, `People (at least ${count(least)})`));
export const areaNeeded = (whole: number | undefined): Said => {
  if (whole === undefined) return said('面积（须过半）', 'Area (over half)');
  const half = area(overHalf(whole) - 1);
  return unbroken(said(`面积（须多于 ${half.zh}）`, `Area (over ${half.en})`));
};
export const otherCandidates = (others: number): Said => said(`看其余 ${others} 位候选人`, `Show ${others} more`);
export const legendLabel = (answer: Said, votes: Said): Said => said(`${answer.zh} ${votes.zh}`, `${answer.en}: ${votes.en}`);
export const objectUntil = (end: Said): Said => said(`${end.zh} 前提出`, `until ${end.en}`);

/** Why the public edition has no exact areas, and whom to ask. A paper-only poll has no trustees. */
export function explainHiddenAreas(isPaperOnly: boolean): Said {
  const checker = isPaperOnly ? said('街道', 'The subdistrict office') : said('街道或钥匙保管人', 'The subdistrict office or a trustee');
  return said(
    `为防止推算出各户的选择，不公布各选项的精确面积。有疑问的，可以请${checker.zh}核对。`,
    `Exact areas are not published, because they could reveal a household's choice. ${checker.en} can check them for you.`,
  );
}

/** Of the lot that decides equal votes. */
export const TIE_LOT = {
  title: said('得票相同，由公开抽签决定', 'Ties are decided by public lot'),
  among: said('参加抽签的：', 'Among: '),
  seats: said('抽中，当选：', 'Drawn, elected: '),
  alternates: said('抽中，候补（按次序）：', 'Order of alternates, drawn by lot: '),
} satisfies Record<string, Said>;

/** Objections that may still change what people think of the result. */
export const unanswered = (count: number): Said =>
  said(`还有 ${count} 条异议没有答复`, `${count} ${count === 1 ? 'objection is' : 'objections are'} not answered yet`);
