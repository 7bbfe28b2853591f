<script setup lang="ts">
/** The part of the announcement that explains the locks which follow it, and asks who generates the credentials. */
import { ref, useId, watchEffect } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';
import { PAPER_ONLY, REASONS, TEXTS } from './words.ts';

const { isPaperOnly } = defineProps<{ isPaperOnly: boolean }>();
const emit = defineEmits<{
  /** The reason for letting the service generate the credentials, or `undefined` if nothing is to be locked yet. */
  chosen: [because: string | undefined];
}>();

const LATER = 'later';
const id = useId();
// The reason is published in the chair's name, so there is no default.
const choice = ref<string>(isPaperOnly ? PAPER_ONLY.reason : '');
watchEffect(() => emit('chosen', choice.value === LATER || choice.value === '' ? undefined : choice.value));

const WORDS = {
  choose: bilingual('请选一个', 'Choose one'),
  service: bilingual('本系统：', 'This service: '),
  later: bilingual('另请独立的制作方，或者以后再定', 'An independent authority, or decide later'),
  paperLocks: bilingual('发布以后，计票人就可以印选票。', 'The tellers can print the ballots as soon as you announce.'),
  keyLocks: bilingual(
    '钥匙做好以后，您在这台电脑上打开“今天”，就会全部锁定，保管人不能再换。',
    'Once the keys are ready, opening Today on this computer locks the setup. The trustees cannot be changed after that.',
  ),
  extension: bilingual('规则允许延长投票的，到时候可以延长。', 'You can extend voting later if the rules allow it.'),
};
</script>

<template>
  <p v-if="isPaperOnly" class="hint">{{ t(WORDS.paperLocks) }} {{ t(WORDS.extension) }}</p>
  <div v-else class="field">
    <label :for="id">{{ t(TEXTS.maker) }}</label>
    <p class="hint">{{ t(TEXTS.makerHint) }}</p>
    <select :id="id" v-model="choice" required>
      <option value="" disabled>{{ t(WORDS.choose) }}</option>
      <option v-for="reason in REASONS" :key="reason.zh" :value="reason.zh">{{ t(WORDS.service) + t(reason) }}</option>
      <option :value="LATER">{{ t(WORDS.later) }}</option>
    </select>
    <p v-if="choice !== LATER" class="hint">
      {{ t(TEXTS.votersFix) }}
      {{ t(WORDS.keyLocks) }}
      {{ t(WORDS.extension) }}
    </p>
  </div>
</template>
