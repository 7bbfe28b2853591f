<script setup lang="ts">
/** A modal dialog. Its header and the `.actions` element at the end of its content stay visible while it scrolls. */
import { X, type IconNode } from 'lucide';
import { inject, onBeforeUnmount, onMounted, useId, useTemplateRef } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { t } from '../../i18n/index.ts';
import { DESK_TEXTS } from '../words.ts';
import { DIALOG_SUBJECT } from './dialog-subject.ts';
import { openModal } from './modal.ts';
import WaitLine from './WaitLine.vue';

const { heading, stays = false } = defineProps<{
  heading: string;
  /** A line under the heading. */
  hint?: string | undefined;
  icon?: IconNode | undefined;
  /** Prevents the user from dismissing the dialog. */
  stays?: boolean;
  /** Makes the dialog wide enough for two columns. */
  wide?: boolean;
}>();
const emit = defineEmits<{ close: [] }>();
const dialog = useTemplateRef<HTMLDialogElement>('dialog');
const id = useId();
const subject = inject(DIALOG_SUBJECT, undefined);

let close: (() => void) | undefined;
onMounted(() => (close = dialog.value ? openModal(dialog.value) : undefined));
onBeforeUnmount(() => close?.());

function cancel(event: Event): void {
  // A file input also fires `cancel` when its picker is closed.
  if (event.target !== dialog.value) return;
  event.preventDefault();
  if (!stays) emit('close');
}
</script>

<template>
  <dialog ref="dialog" :class="{ wide }" :aria-labelledby="id" @cancel="cancel">
    <div class="dialog-head">
      <span v-if="icon" class="tile good"><AppIcon :icon="icon" /></span>
      <div class="grow">
        <h2 :id="id">{{ heading }}</h2>
        <b v-if="subject" lang="zh-CN">《{{ subject }}》</b>
        <p v-if="hint" class="hint">{{ hint }}</p>
      </div>
      <button
        v-if="!stays"
        type="button"
        class="tool"
        :aria-label="t(DESK_TEXTS.close)"
        :title="t(DESK_TEXTS.close)"
        @click="$emit('close')"
      >
        <AppIcon :icon="X" />
      </button>
    </div>
    <div class="dialog-body"><slot /></div>
    <WaitLine />
  </dialog>
</template>
