<script setup lang="ts">
/** What is to be typed about a row, or about all rows of a cause. Enter sends it. */
import { onMounted, reactive, ref, useTemplateRef } from 'vue';
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import { typed, type Blank } from './causes.ts';
import { isMistyped } from './id-number.ts';
import { T } from './words.ts';

const {
  blanks,
  wrong = '',
  sending,
  focus = false,
  all = false,
} = defineProps<{
  blanks: readonly Blank[];
  /** What the service finds wrong with it. */
  wrong?: string | undefined;
  sending: boolean;
  /** Whether to go on typing here. */
  focus?: boolean;
  /** Whether it is about all rows. */
  all?: boolean;
}>();
const emit = defineEmits<{ send: [actions: Schema<'RowAction'>[]]; move: [by: number] }>();
const texts = reactive<Record<string, string>>(Object.fromEntries(blanks.map((blank) => [blank.column, ''])));
const mistyped = ref('');
const form = useTemplateRef<HTMLFormElement>('form');
const first = (): HTMLInputElement | null | undefined => form.value?.querySelector('input');
onMounted(() => focus && first()?.focus());
defineExpose({ focus: () => first()?.focus() });

function submit(): void {
  const number = texts['id_number'] ?? '';
  mistyped.value = isMistyped(number) ? number : '';
  if (!mistyped.value) emit('send', typed(blanks, texts));
}
const sure = (): void => emit('send', [...typed(blanks, texts), { action: 'confirm', code: 'id_check_digit' }]);
const complaint = (blank: Blank): string => (blank.column === 'id_number' && mistyped.value && mistyped.value === texts['id_number'] ? say(T.wrongNumber) : '');
const SURE = said('证件上就是这样', 'The document says so');
</script>

<template>
  <form
    ref="form"
    class="blanks"
    @submit.prevent="submit"
    @keydown.down.prevent="emit('move', 1)"
    @keydown.up.prevent="emit('move', -1)"
    @keydown.esc="($event.target as HTMLElement).blur()"
  >
    <label v-for="blank in blanks" :key="blank.column" class="field" :class="{ wrong: complaint(blank) }">
      <span>{{ say(blank.name) }}</span>
      <input
        v-model="texts[blank.column]"
        type="text"
        maxlength="200"
        autocomplete="off"
        :required="!blank.optional"
        :aria-invalid="complaint(blank) || wrong ? true : undefined"
      />
    </label>
    <button type="submit" class="button" :class="{ main: !all }" :disabled="sending">{{ say(all ? T.keepAll : T.keep) }}</button>
    <p v-if="blanks.some(complaint)" class="complaint" role="alert">
      ✗ {{ say(T.wrongNumber) }}
      <button type="button" class="small-button" @click="sure">{{ say(SURE) }}</button>
    </p>
    <p v-else-if="wrong" class="complaint" role="alert"
      >✗ {{ wrong }} <template v-for="blank in blanks" :key="blank.column">{{ blank.form && say(blank.form) }}</template></p
    >
  </form>
</template>
