<script setup lang="ts">
/**
 * A form for pasting a link or a signed note. It uses a textarea because an input would drop the note's line breaks.
 */
import { ref, useId } from 'vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { W as VERIFY_TEXTS } from '../words.ts';

defineProps<{ label: Bilingual }>();
const emit = defineEmits<{ entered: [text: string] }>();

const id = useId();
const text = ref('');
const submit = (): void => emit('entered', text.value);
</script>

<template>
  <form class="field entry" @submit.prevent="submit">
    <label :for="id">{{ t(label) }}</label>
    <textarea
      :id="id"
      v-model="text"
      rows="1"
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      required
      @keydown.enter.exact.prevent="submit"
    ></textarea>
    <button type="submit" class="button">{{ t(VERIFY_TEXTS.revealGo) }}</button>
  </form>
</template>
