<script setup lang="ts">
/** Helps the staff announce a list or its result: a post for WeChat, and printouts. */
import { computed } from 'vue';
import { chineseOnly } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import type { Post } from '../parts/group-post.ts';
import GroupPost from '../parts/GroupPost.vue';
import { usePlace } from '../work.ts';
import type { ListPath, NamedList } from './list.ts';
import PrintButton from './PrintButton.vue';
import { extentLabel, periodLabel, PURPOSES, T } from './words.ts';

const { path, list } = defineProps<{ path: ListPath; list: NamedList; isNextStep?: boolean }>();
const { community } = usePlace();

function writeInvitation(): string[] {
  const kind = list.purpose === 'signed_vote' ? '' : T.noDecision.zh;
  const invitation = chineseOnly(
    `请${extentLabel(list.extent).zh}业主在 ${periodLabel(list).zh} 填写。记名，不保密。${kind}`,
  );
  return [invitation, ...(list.phone_note ? [list.phone_note.zh] : [])];
}

const post = computed(
  (): Post => ({
    title: `${PURPOSES[list.purpose].zh}：${list.title}`,
    lines: list.state === 'closed' ? [T.listClosed.zh] : writeInvitation(),
    path: `/e/${path.community}#/lists/${path.list}`,
  }),
);
</script>

<template>
  <section class="card">
    <h2>{{ say(T.announceHeading) }}</h2>
    <p v-if="community?.rehearsal_of" class="panel warn">{{ say(T.rehearsalNote) }}</p>
    <p v-if="list.state !== 'closed'" class="hint">{{ say(T.announceHint) }}</p>
    <GroupPost :post="post" :is-next-step="isNextStep">
      <template v-if="list.state !== 'closed'">
        <PrintButton :path="path" sheet="notice" :label="say(T.printNotice)" :title="list.title" />
        <PrintButton :path="path" sheet="form" :label="say(T.printForm)" :title="list.title" />
      </template>
    </GroupPost>
  </section>
</template>
