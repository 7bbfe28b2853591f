<script setup lang="ts">
/** For supervisors: who looked at many phone numbers in a day, and whose account outlived its term. */
import { RouterLink } from 'vue-router';
import { said, type Said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { moment } from '../calendar.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';

const { community } = defineProps<{ community: string }>();
const warnings = ask(() =>
  read(api.GET('/api/v1/communities/{community}/account-warnings', { params: { path: { community } } })),
);

function describeLooks({ name, count, began_at: beganAt }: Schema<'ManyLooks'>): Said {
  const { zh, en } = moment(beganAt);
  return said(
    `${name}从${zh}起，一天之内多次查看别人的手机号，最近 7 天共 ${count} 次。请问一问用途。`,
    `From ${en}, ${name} looked at many phone numbers in one day; ${count} times in the last 7 days. Ask what for.`,
  );
}
const describeOutlived = (names: readonly string[]): Said =>
  said(
    `任期已满，账号仍然能查看业主的姓名和手机号：${names.join('、')}。请办理交接，或者请系统管理员撤销他们的身份。`,
    `Their term has ended, and their accounts still open owners’ names and phones: ${names.join(', ')}. Hand the staff console over, or ask the operator to take their roles away.`,
  );
const T = {
  toLog: said('看操作记录', 'See the log'),
  toTerm: said('去办交接', 'Hand over'),
};
</script>

<template>
  <template v-if="warnings.value">
    <p v-for="(looks, index) in warnings.value.many_looks" :key="index" class="panel warn">
      {{ say(describeLooks(looks)) }}
      <RouterLink class="small-button" :to="{ path: linkTo('log', community), query: { state: 'look' } }">{{
        say(T.toLog)
      }}</RouterLink>
    </p>
    <p v-if="warnings.value.outlived.length > 0" class="panel warn">
      {{ say(describeOutlived(warnings.value.outlived)) }}
      <RouterLink class="small-button" :to="linkTo('term', community)">{{ say(T.toTerm) }}</RouterLink>
    </p>
  </template>
</template>
