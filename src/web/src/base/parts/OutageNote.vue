<script setup lang="ts">
/** Shows a warning during a service-wide SMS outage. The slot describes the alternatives. */
import { onBeforeUnmount, ref } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';
import { fetchJson } from '../api.ts';
import type { Schema } from '../query.ts';
import { hasSms, serviceKnown } from '../service.ts';

const HEADING = bilingual('系统的短信出了故障，现在可能收不到。', 'SMS is down, so messages may not arrive. ');
/** The second check comes sooner, because the code that was just requested may be the first to fail. */
const FIRST_PAUSE_MS = 4_000;
const PAUSE_MS = 20_000;

const { when } = defineProps<{ when: readonly (keyof Schema<'SmsState'>)[] }>();
const hasOutage = ref(false);
let isMounted = true;
let timer = 0;

async function checkOutage(pause: number): Promise<void> {
  await serviceKnown();
  if (!hasSms()) return;

  // If the request fails, leave the warning unchanged. The page's next request will report the lost connection.
  const state = await fetchJson('sms').catch(() => undefined);
  if (state) hasOutage.value = when.some((name) => state[name]);
  if (isMounted) timer = window.setTimeout(() => void checkOutage(PAUSE_MS), pause);
}
void checkOutage(FIRST_PAUSE_MS);
onBeforeUnmount(() => {
  isMounted = false;
  clearTimeout(timer);
});
</script>

<template>
  <p v-if="hasOutage" class="panel warn" role="alert">
    <b>{{ t(HEADING) }}</b>
    <slot />
  </p>
</template>
