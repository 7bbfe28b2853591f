<script setup lang="ts">
/** Helps the staff announce a list or its result: a post for WeChat, and printouts. */
import { computed } from 'vue';
import { PURPOSES } from '../../base/purposes.ts';
import { chineseOnly, t } from '../../i18n/index.ts';
import type { Post } from '../parts/group-post.ts';
import GroupPost from '../parts/GroupPost.vue';
import PrintButton from '../parts/PrintButton.vue';
import { usePlace } from '../work.ts';
import type { ListPath, NamedList } from './list.ts';
import { toSheetPath } from './list.ts';
import { periodLabel, scopeLabel, TEXTS } from './words.ts';

const { path, list } = defineProps<{ path: ListPath; list: NamedList; isNextStep?: boolean }>();
const { community } = usePlace();

function writeInvitation(): string[] {
  const kind = list.purpose === 'signed_vote' ? '' : TEXTS.noDecision.zh;
  const invitation = chineseOnly(
    `请${scopeLabel(list.extent).zh}业主在 ${periodLabel(list).zh} 填写。记名，不保密。${kind}`,
  );
  return [invitation, ...(list.phone_note ? [list.phone_note.zh] : [])];
}

const post = computed(
  (): Post => ({
    title: `${PURPOSES[list.purpose].zh}：${list.title}`,
    lines: list.state === 'closed' ? [TEXTS.listClosed.zh] : writeInvitation(),
    path: `/e/${path.community}#/lists/${path.list}`,
  }),
);
</script>

<template>
  <section class="card">
    <h2>{{ t(TEXTS.announceHeading) }}</h2>
    <p v-if="community?.rehearsal_of" class="panel warn">{{ t(TEXTS.rehearsalNote) }}</p>
    <p v-if="list.state !== 'closed'" class="hint">{{ t(TEXTS.announceHint) }}</p>
    <GroupPost :post="post" :is-next-step="isNextStep">
      <template v-if="list.state !== 'closed'">
        <PrintButton :path="toSheetPath(path, 'notice')" :name="t(TEXTS.printNotice)" :title="list.title" />
        <PrintButton :path="toSheetPath(path, 'form')" :name="t(TEXTS.printForm)" :title="list.title" />
      </template>
    </GroupPost>
  </section>
</template>
