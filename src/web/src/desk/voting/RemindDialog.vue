<script setup lang="ts">
/** Sends an SMS reminder to the owners in one stairwell who have not voted. */
import { MessageSquareText } from 'lucide';
import { ref } from 'vue';
import { people } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { sendsNotices } from '../../base/service.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { api } from '../client.ts';
import CodesOnlyNote from '../parts/CodesOnlyNote.vue';
import DialogFrame from '../parts/DialogFrame.vue';
import { tell } from '../told.ts';
import { labelled, nameStair, W } from '../words.ts';
import type { OpenStair } from './gap.ts';
import { T } from './words.ts';

const { community, poll, stairs, suggested } = defineProps<{
  community: string;
  poll: string;
  stairs: readonly OpenStair[];
  suggested: OpenStair;
}>();
const emit = defineEmits<{ close: []; done: [] }>();
const selectedIndex = ref(
  stairs.findIndex(({ building, stair }) => building === suggested.building && stair === suggested.stair),
);

const { sending, problem, send } = useForm();
const remind = (): Promise<void> =>
  send(async () => {
    const { building, stair } = stairs[selectedIndex.value] ?? suggested;
    await api.POST('/api/v1/communities/{community}/polls/{poll}/reminders', {
      params: { path: { community, poll } },
      body: { building, stair },
    });
    tell(T.reminded);
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(T.remind)" :icon="MessageSquareText" @close="$emit('close')">
    <CodesOnlyNote :instead="T.remindInstead" />
    <form v-if="sendsNotices()" @submit.prevent="remind">
      <div class="field">
        <label for="remind-stair">{{ say(T.whichStair) }}</label>
        <select id="remind-stair" v-model="selectedIndex">
          <option v-for="(stair, index) in stairs" :key="index" :value="index">{{
            say(labelled(nameStair(stair), T.notVoted(people(stair.open.people))))
          }}</option>
        </select>
      </div>
      <p>{{ say(T.remindNote) }}</p>
      <FormProblem :problem="problem" />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ say(T.remindNow) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
