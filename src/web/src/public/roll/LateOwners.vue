<script setup lang="ts">
/** The flats whose owners were identified or changed after the announcement. */
import { day, room } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';

defineProps<{ owners: readonly Schema<'LateOwner'>[] }>();

const TEXTS = {
  heading: bilingual('会议公告以后补登、变更的业主', 'Owners added or changed after the announcement'),
  note: bilingual(
    '每一户都经两位工作人员核准。总人数、总面积和已经投出的票不变。',
    'Two staff members approved each change. The totals and the ballots already cast are unchanged.',
  ),
  otherFlats: bilingual(
    '名册上另有同名业主的房屋，票权没有拆分或合并。',
    'The same name is listed for another flat. No votes were split or merged.',
  ),
  checkedBy: bilingual('核对人：', 'Checked by '),
};
</script>

<template>
  <section aria-labelledby="late-owners">
    <h2 id="late-owners">{{ t(TEXTS.heading) }}</h2>
    <p>{{ t(TEXTS.note) }}</p>
    <ul class="cards">
      <li v-for="(owner, index) in owners" :key="index">
        <b>{{ t(room(owner.unit)) }}</b> · {{ t(day(owner.approved_at)) }}
        <div>
          {{ t(TEXTS.checkedBy) }}<span lang="zh-CN">{{ owner.checked_by.join('、') }}</span>
        </div>
        <div v-if="owner.involves_other_flats" class="small">{{ t(TEXTS.otherFlats) }}</div>
      </li>
    </ul>
  </section>
</template>
