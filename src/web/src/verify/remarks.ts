/** What has to be said beside a result, in the words of `yepiao verify`: a paragraph each. */
import { IDENTIFICATIONS } from '../audit/record/identification.ts';
import { lessOf, type Weight } from '../audit/outcome/weight.ts';
import { said, shown, type Said } from '../audit/said.ts';
import { KEYS } from '../public/items/words.ts';
import { describeIdMethod } from '../public/result/id-methods.ts';
import { area, people } from './figures.ts';
import { areBallotsSigned, isPaperOnly } from './paper-only.ts';
import { W } from './words.ts';
import type { RecordView } from './work/messages.ts';

/** Everything else; empty if there is nothing. */
export const remarksOf = (report: RecordView): Said[] => [...parking(report), ...assumed(report), ...maker(report), ...levels(report)];

const figures = (weight: Weight): Said =>
  said(
    `${people(weight.people).zh}、${area(weight.area).zh}`,
    `${people(weight.people).en} owners with ${area(weight.area).en}`,
  );

/** Both totals, where parking makes a difference. */
function parking({ remarks }: RecordView): Said[] {
  if (!remarks.parking) return [];
  const { parkingCounts, withParking, withoutParking } = remarks.parking;
  const [counted, left] = [figures(withParking), figures(withoutParking)];
  return [
    parkingCounts
      ? said(
          `车位计入面积，全体是 ${counted.zh}；不计入则是 ${left.zh}。本次按规则计入。`,
          `The rules include parking in the area, giving ${counted.en}. Without parking, there would be ${left.en}.`,
        )
      : said(
          `车位不计入面积，全体是 ${left.zh}；计入则是 ${counted.zh}。本次按规则不计入。`,
          `The rules exclude parking from the area, giving ${left.en}. With parking, there would be ${counted.en}.`,
        ),
  ];
}

/** What is only assumed is never shown as law. */
function assumed({ remarks }: RecordView): Said[] {
  const keys = remarks.rules?.assumed ?? [];
  if (keys.length === 0) return [];
  const names = keys.map((key) => KEYS[key] ?? said(key, key));
  return [
    said(
      `规则里有 ${keys.length} 项没有法律出处，是假定的：${names.map(({ zh }) => zh).join('；')}。`,
      `${keys.length} rule settings are assumptions with no legal source: ${names.map(({ en }) => en).join('; ')}.`,
    ),
  ];
}

function maker({ madeBy, log }: RecordView): Said[] {
  if (!madeBy || isPaperOnly({ log })) return [];
  return [madeBy === 'service' ? W.byService : W.byAuthority];
}

/** How voters were recognised; the weak way is called so. */
export function levels({ remarks, log, disclosure }: RecordView): Said[] {
  const each = IDENTIFICATIONS.flatMap((level): Said[] => {
    const weight = remarks.ballotLevels.get(level);
    return weight ? [describeIdMethod(level, Number(weight.people))] : [];
  });
  if (areBallotsSigned({ disclosure })) each.push(said(`在记名选票上签名 ${log.papers} 人`, `${log.papers} by a signature on the ballot`));
  else if (log.papers > 0) each.push(said(`纸质选票在信封上签名 ${log.papers} 人`, `${log.papers} by a signature on the envelope of a paper ballot`));
  if (each.length === 0) return [];
  const weak = (remarks.ballotLevels.get('digits')?.people ?? 0n) > 0n ? W.weakDigits : said('', '');
  return [
    said(
      `怎样核验是不是本人：${each.map(({ zh }) => zh).join('，')}。${weak.zh}`,
      `How voters were identified: ${each.map(({ en }) => en).join(', ')}.${weak.en}`,
    ),
  ];
}

/** Every ballot that was taken out, by whom and why, and why the poll was cancelled. */
export function decisionsOf({ voids, cancelled }: RecordView): Said[] {
  const own = voids.map(({ index, ballot, reason, authority }) =>
    said(
      `第 ${ballot} 条的选票由第 ${index} 条作废。理由：${shown(reason)}。决定人：${shown(authority)}`,
      `Ballot ${ballot} was voided by entry ${index}. Reason: ${shown(reason)}. Decided by: ${shown(authority)}`,
    ),
  );
  const ended = cancelled
    ? [
        said(
          `第 ${cancelled.index} 条：表决取消。理由：${shown(cancelled.reason)}`,
          `Entry ${cancelled.index}: the poll was cancelled. Reason: ${shown(cancelled.reason)}`,
        ),
      ]
    : [];
  return [...own, ...ended];
}

/** Explains why no second tally is shown. Counting every non-voter would suggest a verdict without any evidence. */
export function explainSecondTally({ remarks, participation, items }: RecordView): Said | undefined {
  if (!remarks.hasSecondTally || !participation || !items) return undefined;

  const silent = lessOf(participation.entitled, participation.tookPart);
  const [zh, en] = [`${people(silent.people).zh}、面积 ${area(silent.area).zh}`, figures(silent).en];
  return said(
    `规则里写明，选票已送达而没有投票的，另行统计时计入多数。没有表决的业主 ${zh}，档案里没有他们的送达记录，所以这里无法核对这项统计。它不改变表决结果。`,
    `The rules ask for a separate tally that counts non-voters with the majority. ${en} did not vote. They count only if their ballot was delivered, which the record does not show, so that tally cannot be checked here. It does not change the result.`,
  );
}
