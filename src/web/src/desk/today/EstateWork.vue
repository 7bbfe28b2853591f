<script setup lang="ts">
/** Shortcuts to tasks that the staff can start at any time, with or without a poll. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { linkTo } from '../link.ts';
import './today.css';

const { estate } = defineProps<{ estate: Schema<'CommunityWork'> }>();
const HEADING = said('平时可以办的事', 'What you can do at any time');
const SHORTCUTS = [
  { path: 'lists', name: said('问问业主', 'Ask the owners'), description: said('意见调查、草案意见、加装电梯', 'A survey, comments on a draft, a lift') },
  { path: 'board', name: said('告诉业主', 'Tell the owners'), description: said('通知、账目、楼道二维码', 'Notices, accounts, the code for the stairs') },
  { path: 'issues', name: said('办理业主的问题', 'See to issues'), description: said('定下由谁办、哪天答复', 'Say who answers, and by when') },
  { path: 'meetings', name: said('开业委会会议', 'Hold a committee meeting'), description: said('议程、记录和决定', 'Agenda, minutes and resolutions') },
];
// Lists need a roll of owners, so hide their shortcut until there is one.
const shortcuts = computed(() => SHORTCUTS.filter(({ path }) => path !== 'lists' || estate.tasks.every(({ kind }) => kind !== 'roll_missing')));
</script>

<template>
  <section class="card">
    <h2>{{ say(HEADING) }}</h2>
    <div class="estate-work">
      <RouterLink v-for="{ path, name, description } in shortcuts" :key="path" :to="linkTo(path, estate.community)"
        ><b>{{ say(name) }}</b> <small>{{ say(description) }}</small></RouterLink
      >
    </div>
  </section>
</template>
