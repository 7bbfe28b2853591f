/** The warnings that only a record of version 4 can state. They are the service's word. */
import { moment } from '../../base/figures.ts';
import type { Reader } from '../../crypto/json.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { wholeNumber } from '../json.ts';
import { toLine, type Line } from './levels.ts';
import { toOneLine } from './phrases.ts';

/** After voting had closed, staff put the clock back to a time before the announced end. */
export interface EarlyEnd {
  /** The time that staff confirmed, in Unix milliseconds. */
  readonly confirmed: number;
  /** Whether voting went on afterwards. */
  readonly reopened: boolean;
}

/** A reason in local law to doubt a result. The service signs the sentences, so verifiers need not know the code. */
export interface PlaceWarning extends Bilingual {
  readonly code: string;
}

export interface Warnings {
  readonly earlyEnd: EarlyEnd | undefined;
  readonly placeWarnings: readonly PlaceWarning[];
}

export function readEarlyEnd(reader: Reader): EarlyEnd {
  const { confirmed, reopened } = reader.fields(['confirmed', 'reopened']);
  return { confirmed: wholeNumber(confirmed), reopened: reopened.bool() };
}

export function readPlaceWarning(reader: Reader): PlaceWarning {
  const { code, zh, en } = reader.fields(['code', 'en', 'zh']);
  return { code: code.text(), zh: zh.text(), en: en.text() };
}

function chooseWorse(one: EarlyEnd | undefined, other: EarlyEnd | undefined): EarlyEnd | undefined {
  if (!one || !other) return one ?? other;
  if (one.reopened !== other.reopened) return one.reopened ? other : one;
  return one.confirmed >= other.confirmed ? one : other;
}

/** Restores the warnings of an `earlier` statement that a `later` one drops or softens. */
export function keepWarnings(later: Warnings, earlier: Warnings): Warnings {
  const placeWarnings = [...later.placeWarnings];
  for (const warning of earlier.placeWarnings) {
    if (placeWarnings.every(({ code }) => code !== warning.code)) placeWarnings.push(warning);
  }
  return { earlyEnd: chooseWorse(later.earlyEnd, earlier.earlyEnd), placeWarnings };
}

/** The latest time that `yepiao verify` can print, late in the year 9999. */
const LAST_TIME = 253_402_207_200_999;

function describeEarlyEnd({ confirmed, reopened }: EarlyEnd): Bilingual {
  const { zh, en } = confirmed > LAST_TIME ? bilingual('?', '?') : moment(confirmed);
  return reopened
    ? bilingual(
        `投票截止过一次，后来又恢复了：工作人员把电脑的时间改回到${zh}，那时还没到公告的截止时间。`,
        `Voting closed and then reopened, because staff put the computer's clock back to ${en}, which is before the announced end.`,
      )
    : bilingual(
        `投票可能提前截止了：截止以后，工作人员把电脑的时间改回到${zh}，那时还没到公告的截止时间。`,
        `Voting may have ended early. After it had closed, staff put the computer's clock back to ${en}, which is before the announced end.`,
      );
}

export const describeWarnings = ({ earlyEnd, placeWarnings }: Warnings): Line[] => [
  ...(earlyEnd ? [toLine('short_period', describeEarlyEnd(earlyEnd))] : []),
  ...placeWarnings.map((warning) => toLine('local_law', toOneLine(warning))),
];
