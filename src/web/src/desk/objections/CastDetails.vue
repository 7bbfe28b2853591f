<script setup lang="ts">
/** Shows a supervisor when and how the disputed ballots were cast. Each request is recorded in the audit log. */
import { shallowRef } from 'vue';
import { room } from '../../base/figures.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { saveBytes } from '../../base/save.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { hasSignedBallots } from '../ballot-kind.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import TableHead from '../parts/TableHead.vue';

const { community, poll, objection } = defineProps<{ community: string; poll: string; objection: number }>();
type Ballot = Schema<'ObjectedBallot'>;

const TEXTS = {
  show: bilingual('看这一户的票是怎么来的', 'See when and by what method this flat voted'),
  logged: bilingual(
    '只有监督人员能看，每次都记入操作记录。看不到选了什么。',
    'Only supervisors may see these details, and each access is logged. The choices are not shown.',
  ),
  unknown: bilingual(
    '名册上找不到异议里写的房号。请联系提出人，按名册上的房号重新提一条。',
    'The flat in this objection is not on the roll. Ask the objector to submit it again, using the flat number shown on the roll.',
  ),
  none: bilingual('这一户名下没有票。', 'There is no ballot in this flat’s name.'),
  time: bilingual('时间', 'Time'),
  channel: bilingual('方式', 'Voting method'),
  level: bilingual('怎么核验的', 'ID method'),
  witness: bilingual('见证人', 'Witness'),
  state: bilingual('情况', 'Status'),
  stands: bilingual('有效', 'valid'),
  replaced: bilingual('已作废或被替换', 'void or replaced'),
  discreet: bilingual(
    '投票方式和见证人请不要写进公开的答复：用纸质选票的人少时，别人能由此推算这一户的选择。',
    'Leave the voting method and witness out of the public answer. If few owners voted on paper, those details could reveal this flat’s choice.',
  ),
  extract: bilingual('下载参加证明', 'Download proof of participation'),
  file: bilingual('参加证明', 'proof of participation'),
};
const CHANNELS: Readonly<Record<Ballot['channel'], Bilingual>> = {
  electronic: bilingual('手机', 'phone'),
  paper: bilingual('纸质（收票登记的时间）', 'paper (time the ballot was recorded)'),
  assisted: bilingual('别人协助', 'assisted'),
};
const LEVELS: Readonly<Record<Ballot['level'], Bilingual>> = {
  sms: bilingual('短信验证码', 'SMS code'),
  witness: bilingual('一位工作人员核对本人', 'one live ID check'),
  photo: bilingual('核对证件照片', 'photo of the ID'),
  two_witnesses: bilingual('两位工作人员核对本人（不用通知单）', 'two live ID checks instead of the slip'),
  official: bilingual('实名认证', 'real-name service'),
  digits: bilingual('证件号码后四位', 'last four digits of the ID number'),
};

const voters = shallowRef<readonly Schema<'ObjectedVoter'>[]>();
const [load, { sending, problem }] = useAction(async () => {
  const params = { path: { community, poll, objection } };
  const flat = await api.POST('/api/v1/communities/{community}/polls/{poll}/objections/{objection}/ballots/look', {
    params,
  });
  voters.value = flat.voters;
});
const saveExtract = (extract: string): void => saveBytes(new Blob([extract]), `${t(TEXTS.file)}.txt`);
</script>

<template>
  <template v-if="!voters">
    <FormProblem :problem="problem" />
    <button type="button" class="button" :disabled="sending" @click="load">{{ t(TEXTS.show) }}</button>
    <p class="hint">{{ t(TEXTS.logged) }}</p>
  </template>
  <p v-else-if="voters.length === 0" class="panel warn" role="status">{{ t(TEXTS.unknown) }}</p>
  <div v-else role="status">
    <template v-for="{ voter, ballots, extract } in voters" :key="voter.number">
      <h3>{{ voter.units.map((unit) => t(room(unit))).join(' · ') }} · <span lang="zh-CN">{{ voter.name }}</span></h3>
      <p v-if="ballots.length === 0">{{ t(TEXTS.none) }}</p>
      <table v-else class="list">
        <TableHead :headings="[TEXTS.time, TEXTS.channel, TEXTS.level, TEXTS.witness, TEXTS.state]" />
        <tbody>
          <tr v-for="(ballot, index) in ballots" :key="index">
            <td>{{ t(moment(ballot.at)) }}</td>
            <td>{{ t(CHANNELS[ballot.channel]) }}</td>
            <td>{{ t(LEVELS[ballot.level]) }}</td>
            <td lang="zh-CN">{{ ballot.witnesses.join(', ') || '—' }}</td>
            <td>{{ t(ballot.stands ? TEXTS.stands : TEXTS.replaced) }}</td>
          </tr>
        </tbody>
      </table>
      <p v-if="extract">
        <button type="button" class="button" @click="saveExtract(extract)">{{ t(TEXTS.extract) }}</button>
      </p>
    </template>
    <p v-if="!hasSignedBallots()" class="hint">{{ t(TEXTS.discreet) }}</p>
  </div>
</template>
