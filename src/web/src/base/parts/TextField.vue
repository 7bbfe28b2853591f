<script setup lang="ts">
/** A field to write in, with its label, a hint, and what is wrong with it. */
import { computed, useId, useTemplateRef, watchPostEffect } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../lang.ts';

const { hint, wrong, lines = 1, type = 'text', most, inputmode = 'text' } = defineProps<{
  label: string;
  /** A few quieter words that continue the label. */
  remark?: string;
  hint?: string;
  /** What is wrong, said by the service. */
  wrong?: string | undefined;
  lines?: number;
  /** `tel` also brings up the phone keypad, offers the user's own number and allows 20 characters. */
  type?: 'text' | 'tel' | 'date';
  /** Characters at most. A longer text stays whole, and the field says by how much it is too long. */
  most?: number;
  autocomplete?: string;
  inputmode?: 'text' | 'numeric';
  optional?: boolean;
}>();
const text = defineModel<string>({ required: true });
const id = useId();
const limit = computed(() => most ?? (type === 'tel' ? 20 : 200));
const tooLong = computed(() => {
  const over = [...text.value.trim()].length - limit.value;
  return over > 0 ? say(said(`太长了：最多 ${limit.value} 个字，请删去 ${over} 个字`, `Too long: ${limit.value} characters at most; remove ${over}`)) : '';
});
const complaint = computed(() => tooLong.value || wrong);
const field = useTemplateRef<HTMLInputElement | HTMLTextAreaElement>('field');
watchPostEffect(() => field.value?.setCustomValidity(tooLong.value));
const described = computed(() => [hint && `${id}-hint`, complaint.value && `${id}-wrong`].filter(Boolean).join(' ') || undefined);
</script>

<template>
  <div class="field" :class="{ wrong: complaint }">
    <label :for="id">{{ label }}<span v-if="remark" class="remark">{{ remark }}</span></label>
    <p v-if="hint" :id="`${id}-hint`" class="hint">{{ hint }}</p>
    <textarea v-if="lines > 1" :id="id" ref="field" v-model="text" :rows="lines" :required="!optional" :aria-invalid="complaint ? true : undefined" :aria-describedby="described" />
    <input
      v-else
      :id="id"
      ref="field"
      v-model="text"
      :type="type"
      :maxlength="inputmode === 'numeric' ? limit : undefined"
      :autocomplete="autocomplete ?? (type === 'tel' ? 'tel' : 'off')"
      :inputmode="type === 'tel' ? 'tel' : inputmode"
      :required="!optional"
      :aria-invalid="complaint ? true : undefined"
      :aria-describedby="described"
    />
    <p v-if="complaint" :id="`${id}-wrong`" class="complaint"><span aria-hidden="true">✗ </span>{{ complaint }}</p>
  </div>
</template>
