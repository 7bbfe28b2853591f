<script setup lang="ts">
/** Asks why rows should be left off the roll. The reason is stored with the decision. */
import { nextTick, onMounted, ref, useTemplateRef } from 'vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { t } from '../../i18n/index.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import FormActions from '../parts/FormActions.vue';
import { REASONS, TEXTS } from './words.ts';

const { name, sending } = defineProps<{ /** Describes the rows. */ name: string; sending: boolean }>();
defineEmits<{ close: []; leave: [reason: string] }>();
const reason = ref('');
const choices = REASONS.map((label) => ({ value: label.zh, name: t(label) }));
const form = useTemplateRef<HTMLFormElement>('form');
onMounted(async () => {
  await nextTick();
  form.value?.querySelector('input')?.focus();
});
</script>

<template>
  <DialogFrame :heading="t(TEXTS.leaveOutHeading)" @close="$emit('close')">
    <form ref="form" @submit.prevent="$emit('leave', reason)">
      <p><strong>{{ name }}</strong></p>
      <p class="panel warn">{{ t(TEXTS.leaveNote) }}</p>
      <ChoiceField v-model="reason" :label="t(TEXTS.reason)" :choices="choices" />
      <FormActions :label="t(TEXTS.confirmLeaveOut)" :disabled="sending" @cancel="$emit('close')" />
    </form>
  </DialogFrame>
</template>
