<script setup lang="ts">
/** An input for a verification code. The boxes are decorative: a single input handles typing, pasting and autofill. */
import { computed, onBeforeUnmount, ref, useId, useTemplateRef, watch } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';
import './code.css';

const { inputId, label, wrong, sentAt, isIdNumber } = defineProps<{
  inputId?: string;
  /** The visible label. If omitted, the field is labelled only for screen readers. */
  label?: string;
  wrong?: string | undefined;
  /** The id of a hint that screen readers say with the field. */
  hintId?: string;
  /** When the last code was sent, by the phone's clock. With it, the field offers another code after a minute. */
  sentAt?: number;
  /** Asks for the last four characters of an ID number instead. */
  isIdNumber?: boolean;
}>();
defineEmits<{ again: [] }>();
const code = defineModel<string>({ required: true });

const TEXTS = {
  code: bilingual('短信里的六位数字', '6-digit SMS code'),
  again: bilingual('没收到，再发一次', 'Resend code'),
};
const RESEND_AFTER_MS = 61_000;

const id = inputId ?? useId();
const input = useTemplateRef<HTMLInputElement>('input');
defineExpose({ focus: () => input.value?.focus() });
const length = computed(() => (isIdNumber ? 4 : 6));

const now = ref(Date.now());
const timer = setInterval(() => (now.value = Date.now()), 1000);
onBeforeUnmount(() => clearInterval(timer));
const secondsLeft = computed(() => Math.min(60, Math.ceil(((sentAt ?? 0) + RESEND_AFTER_MS - now.value) / 1000)));

function type(event: Event): void {
  const field = event.target as HTMLInputElement;
  // Some keyboards and messages have full-width digits and spaces.
  const characters = field.value.normalize('NFKC').replace(isIdNumber ? /[^0-9Xx]/g : /\D/g, '');
  field.value = characters.slice(0, length.value);
  code.value = field.value;
}

// Clear a rejected code, so that the next attempt is not appended to it.
watch(
  () => wrong,
  () => {
    if (wrong && code.value.length === length.value) code.value = '';
  },
);
</script>

<template>
  <div class="code-field" :class="{ wrong }">
    <label :for="id" :class="{ unseen: !label }">{{ label ?? t(TEXTS.code) }}</label>
    <div class="digits">
      <span
        v-for="place in length"
        :key="place"
        aria-hidden="true"
        :class="{ here: Math.min(code.length + 1, length) === place }"
      >
        {{ code[place - 1] }}
      </span>
      <input
        :id="id"
        ref="input"
        type="text"
        spellcheck="false"
        required
        :value="code"
        :inputmode="isIdNumber ? 'text' : 'numeric'"
        :autocomplete="isIdNumber ? 'off' : 'one-time-code'"
        :aria-invalid="wrong ? true : undefined"
        :aria-describedby="wrong ? `${id}-wrong` : hintId"
        @input="type"
      />
    </div>
    <p v-if="wrong" :id="`${id}-wrong`" class="complaint" role="alert">
      <span aria-hidden="true">✗ </span>{{ wrong }}
    </p>
    <template v-if="sentAt !== undefined">
      <p v-if="secondsLeft > 0" class="small soft">
        {{ t(bilingual(`${secondsLeft} 秒后可以重新发送`, `Resend in ${secondsLeft} s`)) }}
      </p>
      <button v-else type="button" class="quiet" @click="$emit('again')">{{ t(TEXTS.again) }}</button>
    </template>
  </div>
</template>
