<script setup lang="ts">
/** The flats whose owners were identified or changed after the announcement. */
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { day, room } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';

defineProps<{ owners: readonly Schema<'LateOwner'>[] }>();

const T = {
  heading: said('会议公告以后补登、变更的业主', 'Owners added or changed after the announcement'),
  note: said(
    '每一户都经两位工作人员核准。总人数、总面积和已经投出的票不变。',
    'Two staff members approved each change. The totals and the ballots already cast are unchanged.',
  ),
  otherFlats: said(
    '名册上另有同名业主的房屋，票权没有拆分或合并。',
    'The same name is listed for another flat. No votes were split or merged.',
  ),
  checkedBy: said('核对人：', 'Checked by '),
};
</script>

<template>
  <section aria-labelledby="late-owners">
    <h2 id="late-owners">{{ say(T.heading) }}</h2>
    <p>{{ say(T.note) }}</p>
    <ul class="cards">
      <li v-for="(owner, index) in owners" :key="index">
        <b>{{ say(room(owner.unit)) }}</b> · {{ say(day(owner.approved_at)) }}
        <div>{{ say(T.checkedBy) }}<span lang="zh-CN">{{ owner.checked_by.join('、') }}</span></div>
        <div v-if="owner.involves_other_flats" class="small">{{ say(T.otherFlats) }}</div>
      </li>
    </ul>
  </section>
</template>
