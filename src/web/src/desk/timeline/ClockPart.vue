<script setup lang="ts">
/** Advances the clock in a demo or test, so that nobody has to wait weeks for a legal period to end. */
import { computed } from 'vue';
import { fetchDemo, signInAs } from '../../base/demo.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { service, serviceNow } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { moment } from '../calendar.ts';
import { session } from '../session.ts';

const { until } = defineProps<{
  /** The time of the next event, such as the end of a display period or of voting. */
  until: string | undefined;
}>();
const emit = defineEmits<{ jumped: [] }>();
const secondsUntilNext = computed(() => Math.ceil((Date.parse(until ?? '') - serviceNow()) / 1000) + 1);

const [jump, { sending, problem }] = useAction(async (seconds: number) => {
  // The service can advance its clock by at most 49 days per request.
  for (let remaining = seconds; remaining > 0; remaining -= 4_000_000)
    await fetchDemo('test-clock', { seconds: Math.min(remaining, 4_000_000) });

  // The jump may have expired the session. The demo allows signing in again without a password.
  if (service.demo && session.me) await signInAs(session.me.login);
  emit('jumped');
});

const TEXTS = {
  heading: bilingual('演示：不用真的等', 'You can skip the wait in this demo'),
  day: bilingual('过一天', 'Skip one day'),
};
const jumpLabel = computed(() => bilingual(`直接到 ${moment(until ?? '').zh}`, `Go to ${moment(until ?? '').en}`));
</script>

<template>
  <section v-if="service.clock" class="panel warn">
    <p><strong>{{ t(TEXTS.heading) }}</strong></p>
    <FormProblem :problem="problem" />
    <button
      v-if="secondsUntilNext > 1"
      type="button"
      class="button"
      :disabled="sending"
      @click="jump(secondsUntilNext)"
    >
      {{ t(jumpLabel) }}
    </button>
    <button type="button" class="button" :disabled="sending" @click="jump(86_400)">{{ t(TEXTS.day) }}</button>
  </section>
</template>
