/** Builds the row for a consultation, including the signed-in owner's response. */
import { day, deadline, short } from '../../base/figures.ts';
import { PURPOSES } from '../../base/purposes.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';
import { linkTo } from '../../public/place.ts';
import { describeAudience, describeState } from '../lists/headline.ts';
import type { NamedList } from '../lists/list.ts';
import type { CardRow } from '../me/thing.ts';

export type HomeList = Schema<'HomeList'>;
type HomeResponse = NonNullable<HomeList['response']>;

export const joinPhrases = (first: Bilingual, second: Bilingual): Bilingual =>
  bilingual(`${first.zh}，${second.zh}`, `${first.en} · ${second.en}`);

export function describeResponse(
  { purpose, shared }: HomeList,
  { at, chosen, comments, answered, withdrawn }: HomeResponse,
): Bilingual {
  const { zh, en } = short(day(at));
  if (withdrawn) return bilingual(`${zh}已撤回`, `withdrawn on ${en}`);
  if (purpose === 'signed_vote') return bilingual(`${zh}已表决`, `voted on ${en}`);
  if (purpose === 'comments') {
    const written = bilingual(`提了 ${comments} 条意见`, `comments: ${comments}`);
    return answered > 0 ? joinPhrases(written, bilingual(`${answered} 条已答复`, `answered: ${answered}`)) : written;
  }
  if (chosen.length === 0) return bilingual(`${zh}已回答`, `answered on ${en}`);
  return shared
    ? bilingual(`我家选了${chosen.join('、')}`, `we chose ${chosen.join(', ')}`)
    : bilingual(`我选了${chosen.join('、')}`, `I chose ${chosen.join(', ')}`);
}

function describeProgress(list: NamedList): Bilingual {
  if (!list.takes_lines) return describeState(list);
  const { zh, en } = short(deadline(list.closes_at));
  return bilingual(`${zh.replace(' 24:00', '')}截止`, `until ${en}`);
}

export const toConsultationRow = (list: NamedList, own: HomeList | undefined): CardRow => ({
  title: bilingual(list.title, list.title),
  lines: [
    joinPhrases(PURPOSES[list.purpose], describeProgress(list)),
    ...(own?.response ? [describeResponse(own, own.response)] : []),
    ...(list.extent.length > 0 && !own ? [describeAudience(list)] : []),
  ],
  href: linkTo('lists', list.id),
});
