<script setup lang="ts">
/** Warns supervisors about staff who viewed many phone numbers in one day, or still have access after their term. */
import { RouterLink } from 'vue-router';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';

const { community } = defineProps<{ community: string }>();
const warnings = useQuery(() =>
  api.GET('/api/v1/communities/{community}/account-warnings', { params: { path: { community } } }),
);

function describeFrequentAccess({ name, count, began_at: beganAt }: Schema<'ManyLooks'>): Bilingual {
  const { zh, en } = moment(beganAt);
  return bilingual(
    `${name}从${zh}起，一天之内多次查看别人的手机号，最近 7 天共 ${count} 次。请问一问用途。`,
    `${name} viewed many phone numbers in one day, starting ${en} (${count} views in the last 7 days). Ask them why.`,
  );
}

const describeExpiredTerms = (names: readonly string[]): Bilingual =>
  bilingual(
    `任期已结束，账号仍然能查看业主的姓名和手机号：${names.join('、')}。请办理交接，或者请系统管理员撤销他们的身份。`,
    `These people can still see owners’ names and phone numbers although their term has ended: ${names.join(', ')}. Complete the hand-over, or ask the operator to remove their roles.`,
  );

const TEXTS = {
  toLog: bilingual('看操作记录', 'See the log'),
  toTerm: bilingual('去办交接', 'Hand over'),
};
</script>

<template>
  <template v-if="warnings.value">
    <p v-for="(access, index) in warnings.value.many_looks" :key="index" class="panel warn">
      {{ t(describeFrequentAccess(access)) }}
      <RouterLink class="small-button" :to="{ path: linkTo('log', community), query: { state: 'look' } }">
        {{ t(TEXTS.toLog) }}
      </RouterLink>
    </p>
    <p v-if="warnings.value.outlived.length > 0" class="panel warn">
      {{ t(describeExpiredTerms(warnings.value.outlived)) }}
      <RouterLink class="small-button" :to="linkTo('term', community)">{{ t(TEXTS.toTerm) }}</RouterLink>
    </p>
  </template>
</template>
