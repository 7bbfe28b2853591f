<script setup lang="ts">
/**
 * The field for every serial and code.
 *
 * A Chinese input method turns letters into words, and Chromium switches it off only in a password field. So that is
 * what a computer gets, with the characters drawn over it. Digits pass an input method, and a phone picks its keyboard
 * from `inputmode`, so both keep a text field.
 */
import { computed, ref, useId, useTemplateRef, watch } from 'vue';
import './styles/code-field.css';

const { inputId, hint, hintId, wrong, boxes, isNumeric } = defineProps<{
  label: string;
  /** Shows the label only to screen readers, as in a table whose row already names the field. */
  hidesLabel?: boolean;
  inputId?: string;
  hint?: string;
  /** The id of a hint elsewhere on the page. */
  hintId?: string;
  placeholder?: string;
  /** An error message. */
  wrong?: string | undefined;
  /** The maximum number of characters, 40 by default. */
  most?: number;
  /** Draws a box for each of this many digits. Unless the field is numeric, it also takes an ID number's X. */
  boxes?: number;
  /** Opens a phone's number pad. */
  isNumeric?: boolean;
  /** Lets a phone fill in a code from an SMS or an authenticator app. */
  isOneTime?: boolean;
  optional?: boolean;
}>();
const code = defineModel<string>({ required: true });

const id = inputId ?? useId();
const input = useTemplateRef<HTMLInputElement>('input');
defineExpose({ focus: (options?: FocusOptions) => input.value?.focus(options) });

const isDesktopChromium = /Chrome\//.test(navigator.userAgent) && !/Android|Mobile|Harmony/.test(navigator.userAgent);
const isMasked = computed(() => isDesktopChromium && !isNumeric);
const echo = useTemplateRef<HTMLElement>('echo');
const describedBy = computed(() =>
  [isMasked.value && !boxes && `${id}-echo`, hint ? `${id}-hint` : hintId, wrong && `${id}-wrong`].filter(Boolean),
);

// Chromium offers its saved passwords when an empty password field is clicked, unless that field is read-only.
const isPressed = ref(false);
function press({ button }: PointerEvent): void {
  isPressed.value = isMasked.value && button === 0 && !code.value;
}

// The up and down arrows would open the same list.
function onKeyDown(event: KeyboardEvent): void {
  if (/Arrow[UD]/.test(event.key)) event.preventDefault();
}

function onInput(event: Event): void {
  const field = event.target as HTMLInputElement;
  let typed = field.value;

  // Rewriting the text would interrupt a phone's keyboard while it composes.
  if (boxes || !(event as InputEvent).isComposing) typed = typed.normalize('NFKC').replace(/[—–]+/g, '-');
  if (boxes) typed = typed.replace(isNumeric ? /\D/g : /[^\dXx]/g, '').slice(0, boxes);

  if (field.value !== typed) field.value = typed;
  code.value = typed;
}

function followScroll(): void {
  echo.value?.scrollTo(input.value?.scrollLeft ?? 0, 0);
}

// Full boxes take no more digits, so make room for the next attempt.
watch(
  () => wrong,
  () => {
    if (wrong && code.value.length === boxes) code.value = '';
  },
);
</script>

<template>
  <div class="code-field" :class="{ field: !boxes, wrong }">
    <label :for="id" :class="{ unseen: hidesLabel }">{{ label }}</label>
    <p v-if="hint" :id="`${id}-hint`" class="hint">{{ hint }}</p>
    <div :class="boxes ? 'code-boxes' : ['code-line', { masked: isMasked }]">
      <span
        v-for="place in boxes ?? 0"
        :key="place"
        aria-hidden="true"
        :class="{ here: Math.min(code.length + 1, boxes ?? 0) === place }"
      >
        {{ code[place - 1] }}
      </span>
      <!-- Chromium never offers to save a one-time code. The data attributes say the same to its extensions. -->
      <input
        :id="id"
        ref="input"
        :type="isMasked ? 'password' : 'text'"
        :value="code"
        :placeholder="placeholder"
        :maxlength="boxes ? undefined : (most ?? 40)"
        :required="!optional"
        :readonly="isPressed"
        :inputmode="isNumeric ? 'numeric' : 'email'"
        :autocomplete="isOneTime || isMasked ? 'one-time-code' : 'off'"
        autocapitalize="off"
        autocorrect="off"
        spellcheck="false"
        data-1p-ignore
        data-bwignore
        data-lpignore="true"
        :aria-invalid="wrong ? true : undefined"
        :aria-describedby="describedBy.join(' ') || undefined"
        @keydown="onKeyDown"
        @input="onInput"
        @compositionend="onInput"
        @scroll="followScroll"
        @pointerdown="press"
        @click="isPressed = false"
        @pointerleave="isPressed = false"
      />
      <span v-if="isMasked && !boxes" :id="`${id}-echo`" ref="echo" class="code-echo" aria-hidden="true">
        {{ code }}
      </span>
    </div>
    <p v-if="wrong" :id="`${id}-wrong`" class="complaint" role="alert">
      <span aria-hidden="true">✗ </span>{{ wrong }}
    </p>
  </div>
</template>
