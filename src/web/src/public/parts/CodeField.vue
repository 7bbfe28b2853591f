<script setup lang="ts">
/** The code that came by SMS, and another one after a minute. The slot says where it went. */
import { onBeforeUnmount, ref, watch } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import SenderNote from '../../base/parts/SenderNote.vue';
import TextField from '../../base/parts/TextField.vue';

const W = {
  code: said('短信里的六位数字', 'The six digits in the message'),
  again: said('没收到，再发一次', 'It did not come: send another'),
  againWait: said('一分钟以后可以再发一次', 'Another can be sent after a minute'),
};

/** `sentAt`: when the last code was sent, by the phone's clock. */
const { wrong, sentAt } = defineProps<{ wrong: string; sentAt: number }>();
defineEmits<{ again: [] }>();
const code = defineModel<string>({ required: true });
const ready = ref(false);
let timer = 0;
watch(
  () => sentAt,
  () => {
    ready.value = false;
    clearTimeout(timer);
    timer = window.setTimeout(() => (ready.value = true), Math.min(61_000, Math.max(0, sentAt + 61_000 - Date.now())));
  },
  { immediate: true },
);
onBeforeUnmount(() => clearTimeout(timer));
// The right one is not typed behind a wrong one.
watch(() => wrong, () => wrong && (code.value = ''));
</script>

<template>
  <p class="card small" role="status"><slot /></p>
  <SenderNote />
  <TextField v-model="code" :label="say(W.code)" :most="6" inputmode="numeric" autocomplete="one-time-code" :wrong="wrong" />
  <button v-if="ready" type="button" class="quiet" @click="$emit('again')">{{ say(W.again) }}</button>
  <p v-else class="small soft">{{ say(W.againWait) }}</p>
</template>
