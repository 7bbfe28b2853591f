<script setup lang="ts">
/**
 * The frame of one step: its progress bar, heading and button. The `above` and `aside` slots sit by the heading, and
 * `agree` right above the button. `privacy` replaces the privacy link, and `action` the button.
 */
import { useHead } from '../../base/frame.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import PrivacyNote from '../../base/parts/PrivacyNote.vue';
import { service } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { dropSecondTap } from '../../vote/taps.ts';
import FocusedHeading from '../parts/FocusedHeading.vue';
import './steps.css';
import type { Steps } from './steps.ts';
import { STEP_TEXTS } from './words.ts';

const { steps, title, isBusy, leave } = defineProps<{
  steps: Pick<Steps, 'current' | 'position' | 'count' | 'problem' | 'isSending' | 'back' | 'next'>;
  title: Bilingual;
  heading: Bilingual;
  intro?: Bilingual | undefined;
  /** Overrides the button's label. */
  action?: Bilingual | undefined;
  isBusy: boolean;
  /** Overrides the Back button on the first step. */
  leave?: (() => void) | undefined;
}>();

const PREFILLED = bilingual('已替您填好，都可以改。', 'We filled this in. You can change any answer.');

useHead(() => {
  const progress = steps.count > 1 ? ` ${steps.position}/${steps.count}` : '';
  return { title: bilingual(title.zh + progress, title.en + progress), back: steps.back ?? leave };
});

function submit(event: Event): void {
  // A text that is too long already shows its own error.
  const fields = (event.target as HTMLFormElement).querySelectorAll<HTMLInputElement>('input, textarea');
  const tooLong = [...fields].find(({ validity }) => validity.customError);

  if (tooLong) {
    tooLong.closest('details')?.setAttribute('open', '');
    tooLong.focus();
  } else if (!isBusy) {
    void steps.next();
  }
}
</script>

<template>
  <form class="task step-form" novalidate @submit.prevent="submit" @click.capture="dropSecondTap">
    <div class="step-bar" aria-hidden="true">
      <b v-for="position in steps.count" :key="position" :class="{ solid: position <= steps.position }" />
    </div>
    <slot name="above" />
    <div class="step-head">
      <FocusedHeading :key="steps.current">{{ t(heading) }}</FocusedHeading>
      <slot name="aside" />
    </div>
    <p v-if="intro" class="step-intro small soft">{{ t(intro) }}</p>
    <p v-else-if="service.isTour && steps.current === 'check'" class="step-intro small soft">{{ t(PREFILLED) }}</p>
    <slot />
    <slot name="privacy"><PrivacyNote v-if="steps.position === steps.count" /></slot>
    <FormProblem :key="`problem-${steps.current}`" :problem="steps.problem" />
    <div class="foot">
      <slot name="agree" />
      <slot name="action">
        <button type="submit" class="button main" :disabled="steps.isSending || isBusy">
          {{ t(steps.isSending ? STEP_TEXTS.sending : (action ?? STEP_TEXTS.next)) }}
        </button>
      </slot>
    </div>
  </form>
</template>
