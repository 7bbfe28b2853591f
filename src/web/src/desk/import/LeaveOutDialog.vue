<script setup lang="ts">
/** Asks why rows should be left off the roll. The reason is stored with the decision. */
import { nextTick, onMounted, ref, useTemplateRef } from 'vue';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import DialogFrame from '../parts/DialogFrame.vue';
import { W } from '../words.ts';
import { REASONS, T } from './words.ts';

const { name, sending } = defineProps<{ /** Describes the rows. */ name: string; sending: boolean }>();
defineEmits<{ close: []; leave: [reason: string] }>();
const reason = ref('');
const choices = REASONS.map((label) => ({ value: label.zh, name: say(label) }));
const form = useTemplateRef<HTMLFormElement>('form');
onMounted(async () => {
  await nextTick();
  form.value?.querySelector('input')?.focus();
});
</script>

<template>
  <DialogFrame :heading="say(T.leaveOutHeading)" @close="$emit('close')">
    <form ref="form" @submit.prevent="$emit('leave', reason)">
      <p><strong>{{ name }}</strong></p>
      <p class="panel warn">{{ say(T.leaveNote) }}</p>
      <ChoiceField v-model="reason" :label="say(T.reason)" :choices="choices" />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ say(T.confirmLeaveOut) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
