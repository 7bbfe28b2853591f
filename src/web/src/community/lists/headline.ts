/** Short labels for a consultation: its purpose, its state and who is asked. */
import { extentSaid } from '../../base/extent.ts';
import { deadline, moment, short } from '../../base/figures.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import type { NamedList } from './list.ts';

export function describeState({ state, takes_lines, opens_at, closes_at }: NamedList): Bilingual {
  if (state === 'cancelled') return bilingual('已取消', 'Cancelled');
  if (state === 'closed') return bilingual('已结束', 'Ended');
  if (state === 'published') {
    const opens = short(moment(opens_at));
    return bilingual(`${opens.zh} 开始`, `Opens ${opens.en}`);
  }
  if (!takes_lines) return bilingual('已截止，正在汇总', 'Closed; counting');
  const closes = short(deadline(closes_at));
  return bilingual(`${closes.zh} 截止`, `Until ${closes.en}`);
}

export function describeAudience({ extent }: NamedList): Bilingual {
  const { zh, en } = extent.length > 0 ? extentSaid(extent) : bilingual('全小区', 'the whole community');
  return bilingual(`面向：${zh}的业主`, `Open to the owners of ${en}`);
}
