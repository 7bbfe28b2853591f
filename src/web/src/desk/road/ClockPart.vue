<script setup lang="ts">
/** Where the clock can be set, in a demo or a test: jumps over a legal period instead of waiting for weeks. */
import { computed } from 'vue';
import { said } from '../../audit/said.ts';
import { askDemo, signInAs } from '../../base/demo.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { service, serviceNow } from '../../base/service.ts';
import { moment } from '../calendar.ts';
import { session } from '../session.ts';

const { until } = defineProps<{
  /** Where there is something to do next: the end of a period, or of the voting. */
  until: string | undefined;
}>();
const emit = defineEmits<{ jumped: [] }>();
const { sending, problem, send } = useForm();
const ahead = computed(() => Math.ceil((Date.parse(until ?? '') - serviceNow()) / 1000) + 1);

const jump = (seconds: number): Promise<void> =>
  send(async () => {
    // The service takes 49 days at once.
    for (let left = seconds; left > 0; left -= 4_000_000)
      await askDemo('test-clock', { seconds: Math.min(left, 4_000_000) });
    // Sessions end after some days. In the demo, anybody can sign in as anybody.
    if (service.demo && session.me) await signInAs(session.me.login);
    emit('jumped');
  });
const T = {
  heading: said('演示：不用真的等', 'You can skip the wait in this demo'),
  day: said('过一天', 'Skip one day'),
};
const TO = computed(() => said(`直接到 ${moment(until ?? '').zh}`, `Go to ${moment(until ?? '').en}`));
</script>

<template>
  <section v-if="service.clock" class="panel warn">
    <p><strong>{{ say(T.heading) }}</strong></p>
    <FormProblem :problem="problem" />
    <button v-if="ahead > 1" type="button" class="button" :disabled="sending" @click="jump(ahead)">{{
      say(TO)
    }}</button>
    <button type="button" class="button" :disabled="sending" @click="jump(86_400)">{{ say(T.day) }}</button>
  </section>
</template>
