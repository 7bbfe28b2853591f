<script setup lang="ts">
/** The objections to a named list, apart from its result. */
import { computed, ref, shallowRef } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { countObjections } from '../../estate/issues/issue.ts';
import { T as PUBLIC } from '../../estate/issues/words.ts';
import { T as OBJECTION } from '../objections/words.ts';
import { rolesIn, usePlace } from '../work.ts';
import EnterDialog from './EnterDialog.vue';
import IssueQueue from './IssueQueue.vue';
import { SCREENS } from './screens.ts';

defineProps<{ community: string; list: string }>();
const { community: estate } = usePlace();
const handles = computed(() => rolesIn(estate.value).some((role) => SCREENS[0]?.roles.includes(role)));
const count = shallowRef<Schema<'IssueFigures'>>();
const entering = ref(false);
/** Counts the lists shown: a new one is read from the service. */
const turn = ref(0);
</script>

<template>
  <section v-if="handles" class="card">
    <header v-if="count"><h2>{{ say(countObjections(count)) }}</h2><p>{{ say(PUBLIC.objectionNote) }}</p></header>
    <IssueQueue :key="turn" :community="community" :list="list" @counted="count = $event" />
    <button v-if="!estate?.rehearsal_of" type="button" class="small-button" @click="entering = true">{{ say(OBJECTION.enter) }}</button>
    <EnterDialog v-if="entering" :community="community" :list="list" @close="entering = false" @done="entering = false; turn += 1" />
  </section>
</template>
