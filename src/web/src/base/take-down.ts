/** The public note that replaces content which was taken down. */
import { bilingual, type Bilingual } from '../i18n/text.ts';
import { day } from './figures.ts';
import type { Schema } from './query.ts';
import { ENTERERS } from './relay.ts';

export type TakeDownMark = Schema<'TakeDownMark'>;
export type Ground = NonNullable<TakeDownMark['ground']>;

export const GROUNDS: Readonly<Record<Ground, Bilingual>> = {
  personal_data: bilingual('含有个人信息', 'personal data'),
  abuse: bilingual('有辱骂或者对个人的指控', 'abuse, or an accusation against a person'),
  other: bilingual('其他原因', 'another reason'),
};

const ACTS: Readonly<Record<TakeDownMark['scope'], Bilingual>> = {
  files: bilingual('撤下了附件', 'The files were taken down'),
  text: bilingual('撤下了原文', 'The text was taken down'),
  everything: bilingual('撤下了标题和原文', 'The title and the text were taken down'),
  replaced: bilingual('改写过这段话', 'This text was rewritten'),
};

export function describeRestoration({ at, by }: NonNullable<TakeDownMark['put_back']>): Bilingual {
  const role = ENTERERS[by];
  const when = day(at);
  return bilingual(`${role.zh}于${when.zh}恢复了撤下的内容。`, `The content was restored by ${role.en} on ${when.en}.`);
}

export function describeTakeDown({ at, by, scope, ground }: TakeDownMark): Bilingual {
  const act = ACTS[scope];
  const role = ENTERERS[by];
  const when = day(at);
  const unexplained = scope === 'replaced' ? bilingual('', '') : bilingual('，没有说明理由', '; no reason was given');
  const why = ground ? bilingual(`，理由：${GROUNDS[ground].zh}`, `; reason: ${GROUNDS[ground].en}`) : unexplained;
  return bilingual(`${role.zh}于${when.zh}${act.zh}${why.zh}。`, `${act.en} by ${role.en} on ${when.en}${why.en}.`);
}
