import type { RowOf } from '../../base/query.ts';
import { bilingual, type Bilingual } from '../../i18n/text.ts';

export type VoterRequest = RowOf<'/api/v1/communities/{community}/polls/{poll}/voter-requests'>;

export const REQUEST_LABELS: Readonly<Record<VoterRequest['ways'][number], Bilingual>> = {
  slip: bilingual('要补一张通知单', 'requested a new slip'),
  paper: bilingual('要纸质选票', 'requested a paper ballot'),
  sms: bilingual('人在外地，要短信通知单', 'is away and requested a slip by SMS'),
  post: bilingual('人在外地，要邮寄纸质选票', 'is away and requested a postal ballot'),
  proxy: bilingual('人在外地，要委托别人', 'is away and wants to appoint a proxy'),
};

export const UNVERIFIED_REQUEST_WARNING = bilingual(
  '这种申请谁都能填，不一定是本人。请先向业主核实。',
  'Anyone can submit this kind of request. Check with the owner first.',
);

export const describeDue = ({ zh, en }: Bilingual): Bilingual =>
  bilingual(`已告诉业主：${zh} 前办`, `Promised to the owner by ${en}`);
