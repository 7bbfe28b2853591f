/** What the page says about the two editions of a record, and which areas it may show for each. */
import type { Edition } from '../audit/head-counts.ts';
import { findRange, type AreaRange } from '../audit/outcome/area-bounds.ts';
import type { Weight } from '../audit/outcome/weight.ts';
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { isPaperOnly } from './paper-only.ts';
import { joinSentences } from './sheet/sheet.ts';
import type { RecordView } from './work/messages.ts';

/** A head count with its exact area, or with the range that it implies. */
export interface Votes {
  readonly people: bigint;
  readonly area: bigint | AreaRange;
}

export const EDITION_NAMES: Readonly<Record<Edition, Bilingual>> = {
  public: bilingual('公开档案', 'Public record'),
  full: bilingual('完整档案', 'Full record'),
};

export const EDITION_CHECKED: Readonly<Record<Edition, Bilingual>> = {
  public: bilingual(
    '核对的是公开档案：人数是精确的，各选项的面积只有范围。',
    'Checked: the public record, which has exact head counts and a range for each answer’s area.',
  ),
  full: bilingual('核对的是完整档案。', 'Checked: the full record.'),
};

const AREAS_VERIFIED = bilingual(
  '精确面积已经核对，与结论一致。',
  'The exact areas were checked, and agree with the outcome.',
);
const AREAS_IMPLIED = bilingual(
  '人数已足以证明面积的结论：面积不论是范围里的哪个数，结果都一样。',
  'The head counts already prove the outcome by area: no area within the ranges would change it.',
);

/** Names a valid record's edition, and says what it proves about the areas. */
export function describeEdition({ edition, items }: RecordView): Bilingual {
  const isImplied = items?.every(({ areaCheck }) => areaCheck === 'implied');
  const areas = edition === 'full' ? items && AREAS_VERIFIED : isImplied && AREAS_IMPLIED;
  return joinSentences([EDITION_CHECKED[edition], areas]);
}

export const EDITION_TEXTS = {
  attested: bilingual(
    '人数已核对。面积是否过半及按面积的排名，须用完整档案核对。',
    'The head count is verified. Checking the area majority and ranking needs the full record.',
  ),
  range: bilingual(
    '面积是按人数算出的范围：实心的一段是至少，加上淡的一段是至多。',
    'Each area is the range that its head count implies: the solid bar ends at the least, and the faint bar at the most.',
  ),
  whyRangesAfterCheck: bilingual(
    '为防止推算出各户的选择，这里只写按人数算出的范围。',
    "Exact areas could reveal a household's choice, so this report shows only the ranges that the head counts imply.",
  ),
  doNotPost: bilingual(
    '含精确面积，可能推算出个别住户的选择，不得张贴或转发。',
    "The exact areas can reveal a household's choice. Do not post or share them.",
  ),
  // An archive does not say whether its poll publishes exact areas.
  doNotPostArchive: bilingual(
    '除非公开页已经公布，不得张贴或转发：按面积计的票数就是精确面积，可能推算出个别住户的选择。',
    "Votes weighted by area are exact areas, which can reveal a household's choice. Do not post or share them unless the poll's public page does.",
  ),
  printExact: bilingual('报告里写出精确面积（不得张贴）', 'Include exact areas in the report (not for posting)'),
} satisfies Readonly<Record<string, Bilingual>>;

/** Why the public record has only ranges, and whom to ask. A paper-only poll has no trustees. */
export function explainRanges(report: RecordView): Bilingual {
  const checker = isPaperOnly(report)
    ? bilingual('街道', 'The subdistrict office')
    : bilingual('街道或钥匙保管人', 'The subdistrict office or a trustee');
  return bilingual(
    `为防止推算出各户的选择，不公布各选项的精确面积。有疑问的，可以请${checker.zh}核对。`,
    `Exact areas are not published, because they could reveal a household's choice. ${checker.en} can check them for you.`,
  );
}

/** Whether a record has exact areas that the public does not get. */
export const hasPrivateAreas = ({ edition, hidesAreas }: RecordView): boolean => edition === 'full' && hidesAreas;

/** Returns a full record's report with only the areas that the public gets. */
export const inPublicTerms = (report: RecordView): RecordView => ({
  ...report,
  edition: 'public',
  items: report.publicItems,
  disclosure: report.disclosure?.inHeadCounts ?? report.disclosure,
});

/** Every total of an item must pass through this, because the audit of a public record gives each voter an area of 1. */
export function toVotes({ edition, areaBounds }: RecordView, { people, area }: Weight): Votes {
  if (edition === 'full') return { people, area };

  const range = (areaBounds && findRange(areaBounds, people)) ?? { least: 0n, most: 0n };
  return { people, area: range.least === range.most ? range.least : range };
}
