<script setup lang="ts">
/** Shows the status message for the last action, with its Undo button. */
import { watch } from 'vue';
import { useForm } from '../../base/form.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { quiet, tell, told } from '../told.ts';

const { sending, problem, send } = useForm();
// An undo error applies only to the message that it was shown with.
watch(told, () => (problem.value = undefined));
const undo = (): Promise<void> =>
  send(async () => {
    await told.value?.undo?.();
    tell(UNDONE);
  });

const UNDO = bilingual('撤销', 'Undo');
const UNDONE = bilingual('已撤销', 'Undone');
const CLOSE = bilingual('知道了', 'Dismiss');
</script>

<template>
  <div class="told" role="status">
    <p v-if="told" class="panel good">
      <span>✓ {{ t(told.words) }}</span>
      <span v-if="problem" class="complaint">{{ problem.message }}</span>
      <button v-if="told.undo" type="button" class="small-button" :disabled="sending" @click="undo">
        {{ t(UNDO) }}
      </button>
      <button type="button" class="small-button" @click="quiet">{{ t(CLOSE) }}</button>
    </p>
  </div>
</template>
