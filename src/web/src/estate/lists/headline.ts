/** Short labels for a consultation: its purpose, its state and who is asked. */
import { said, type Said } from '../../audit/said.ts';
import { extentSaid } from '../../base/extent.ts';
import { deadline, moment, short } from '../../base/figures.ts';
import type { NamedList, Purpose } from './list.ts';

export const PURPOSES: Readonly<Record<Purpose, Said>> = {
  opinion: said('意见调查', 'Survey'),
  comments: said('草案意见', 'Comments on a draft'),
  signed_vote: said('记名表决', 'Recorded vote'),
};

export function describeState({ state, takes_lines, opens_at, closes_at }: NamedList): Said {
  if (state === 'cancelled') return said('已取消', 'Cancelled');
  if (state === 'closed') return said('已结束', 'Ended');
  if (state === 'published') {
    const opens = short(moment(opens_at));
    return said(`${opens.zh} 开始`, `Opens ${opens.en}`);
  }
  if (!takes_lines) return said('已截止，正在汇总', 'Closed; counting');
  const closes = short(deadline(closes_at));
  return said(`${closes.zh} 截止`, `Until ${closes.en}`);
}

export function describeAudience({ extent }: NamedList): Said {
  const { zh, en } = extent.length > 0 ? extentSaid(extent) : said('全小区', 'the whole community');
  return said(`面向：${zh}的业主`, `Open to the owners of ${en}`);
}
