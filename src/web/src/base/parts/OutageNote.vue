<script setup lang="ts">
/** Says so while SMS do not get through, for the whole service. The slot names the other ways. */
import { onBeforeUnmount, ref } from 'vue';
import { said } from '../../audit/said.ts';
import { fetchJson } from '../api.ts';
import type { Schema } from '../asked.ts';
import { say } from '../lang.ts';
import { hasSms, serviceKnown } from '../service.ts';

const HEADING = said('系统的短信出了故障，现在可能收不到。', 'SMS is down, so messages may not arrive. ');
/** The code that was just asked for may be the one that shows the fault, so the second look comes soon. */
const FIRST_PAUSE_MS = 4_000;
const PAUSE_MS = 20_000;

const { when } = defineProps<{ when: readonly (keyof Schema<'SmsState'>)[] }>();
const isOut = ref(false);
let isMounted = true;
let timer = 0;

async function look(pause: number): Promise<void> {
  await serviceKnown();
  if (!hasSms()) return;

  // Without an answer the note stays as it is: the page reports a lost connection at its next request.
  const state = await fetchJson('sms').catch(() => undefined);
  if (state) isOut.value = when.some((name) => state[name]);
  if (isMounted) timer = window.setTimeout(() => void look(PAUSE_MS), pause);
}
void look(FIRST_PAUSE_MS);
onBeforeUnmount(() => {
  isMounted = false;
  clearTimeout(timer);
});
</script>

<template>
  <p v-if="isOut" class="panel warn" role="alert"><b>{{ say(HEADING) }}</b><slot /></p>
</template>
