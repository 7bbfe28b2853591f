<script setup lang="ts">
/** Asks for a passphrase, with a confirmation field if it is new. */
import { onMounted, ref, useId, useTemplateRef } from 'vue';
import { bilingual, t, type Bilingual } from '../i18n/index.ts';
import { isTrivial } from './passphrase.ts';
import { task } from './task.ts';

const { action, fresh = false } = defineProps<{ action: Bilingual; fresh?: boolean }>();
const emit = defineEmits<{ given: [passphrase: string] }>();

/** The minimum length must match the CLI's. */
const MIN_LENGTH = 8;
const TEXTS = {
  passphrase: bilingual('口令', 'Passphrase'),
  hint: bilingual(
    '就是您自己定的密码，至少 8 个字，最好是四五个不相干的词。请先抄在纸上：忘了没有人能找回。',
    'Use at least 8 characters, ideally four or five unrelated words. Write it down first, because it cannot be recovered.',
  ),
  again: bilingual('再输一遍', 'Repeat the passphrase'),
  show: bilingual('显示我输的字（输汉字要先勾上）', 'Show what I type (needed for Chinese characters)'),
  short: bilingual('口令太短，至少要 8 个字。', 'The passphrase must have at least 8 characters.'),
  easy: bilingual(
    '口令太容易猜。不要用生日、电话、连着的数字或字母，请用四五个不相干的词。',
    'The passphrase is too easy to guess. Avoid birthdays, phone numbers and keyboard sequences. Try four or five unrelated words.',
  ),
  differ: bilingual('两次输的不一样。', 'The passphrases do not match.'),
} satisfies Record<string, Bilingual>;

const id = useId();
const first = ref('');
const second = ref('');
const visible = ref(false);
const wrong = ref<Bilingual>();
const field = useTemplateRef<HTMLElement>('field');
onMounted(() => fresh || field.value?.focus());

function validateNewPassphrase(): Bilingual | undefined {
  if ([...first.value].length < MIN_LENGTH) return TEXTS.short;
  if (isTrivial(first.value)) return TEXTS.easy;
  return first.value === second.value ? undefined : TEXTS.differ;
}

function submit(): void {
  if (fresh) wrong.value = validateNewPassphrase();
  if (wrong.value) return;

  emit('given', first.value);
  first.value = '';
  second.value = '';
  // Keep the focus in the field, so that a wrong passphrase can be retyped immediately.
  if (!fresh) field.value?.focus();
}

/** Spell checking is off, because some spell checkers send the input to their vendor. */
const PRIVATE_INPUT_ATTRIBUTES = { autocomplete: 'off', autocapitalize: 'off', spellcheck: false, required: true };
</script>

<template>
  <form @submit.prevent="submit">
    <div class="field">
      <label :for="id">{{ t(TEXTS.passphrase) }}</label>
      <p v-if="fresh" class="hint">{{ t(TEXTS.hint) }}</p>
      <input
        :id="id"
        ref="field"
        v-model="first"
        :type="visible ? 'text' : 'password'"
        v-bind="PRIVATE_INPUT_ATTRIBUTES"
      />
    </div>
    <div v-if="fresh" class="field">
      <label :for="`${id}-again`">{{ t(TEXTS.again) }}</label>
      <input
        :id="`${id}-again`"
        v-model="second"
        :type="visible ? 'text' : 'password'"
        v-bind="PRIVATE_INPUT_ATTRIBUTES"
      />
    </div>
    <label class="choice">
      <input v-model="visible" type="checkbox" />{{ t(TEXTS.show) }}
    </label>
    <p v-if="wrong" class="complaint" role="alert">✗ {{ t(wrong) }}</p>
    <button type="submit" class="button main" :disabled="task.doing !== undefined">{{ t(action) }}</button>
  </form>
</template>
