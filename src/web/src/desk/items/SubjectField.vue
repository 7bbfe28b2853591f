<script setup lang="ts">
/** Asks for a proposal's legal subject. It decides the majority, so it is never guessed from the wording. */
import { nextTick, ref, useId, useTemplateRef } from 'vue';
import { t } from '../../i18n/index.ts';
import SubjectLabel from './SubjectLabel.vue';
import { TEXTS } from './words.ts';

defineProps<{
  /** The keys of `SUBJECTS` to offer. */
  subjects: readonly string[];
}>();
/** Empty until the user has chosen. */
const chosen = defineModel<string>({ required: true });
const id = useId();

const isOpen = ref(chosen.value === '');
const choices = useTemplateRef<HTMLElement>('choices');

async function showChoices(): Promise<void> {
  isOpen.value = true;
  await nextTick();
  choices.value?.querySelector<HTMLElement>(':checked')?.focus();
}
</script>

<template>
  <fieldset v-if="isOpen" ref="choices" class="field">
    <legend>{{ t(TEXTS.whichSubject) }}</legend>
    <p class="hint">{{ t(TEXTS.whichSubjectHint) }}</p>
    <label v-for="subject in subjects" :key="subject" class="choice">
      <input v-model="chosen" type="radio" :name="id" :value="subject" required />
      <SubjectLabel :subject="subject" />
    </label>
  </fieldset>
  <p v-if="chosen" class="soft">
    <slot />{{ ' ' }}
    <button v-if="!isOpen" type="button" class="small-button" @click="showChoices">{{ t(TEXTS.changeSubject) }}</button>
  </p>
</template>
