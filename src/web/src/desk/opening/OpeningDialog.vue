<script setup lang="ts">
/** Prepares the opening: fixes everything that is decided before the voting. */
import { computed, ref } from 'vue';
import { said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { deadline } from '../calendar.ts';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import SecrecyNote from '../parts/SecrecyNote.vue';
import StepChecks from '../road/StepChecks.vue';
import WarningsTick from '../road/WarningsTick.vue';
import { W } from '../words.ts';
import { STEPS, T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: Schema<'Poll'> }>();
const emit = defineEmits<{ close: []; done: [] }>();
const params = { path: { community, poll: poll.id } };
const DAY = 86_400_000;

/** The most days by which the rules let the voting be extended. */
const rules = ask(async () => {
  const { rules: all } = await read(api.GET('/api/v1/communities/{community}/polls/{poll}/rules', { params }));
  const value: unknown = all.find((rule) => rule.key === 'extension')?.value;
  const allowed = typeof value === 'object' && value !== null && 'max_days' in value && 'elections' in value ? value : { max_days: 0, elections: false };
  const applies = allowed.elections === true || poll.items.every((item) => item.type !== 'committee');
  const longest = applies && typeof allowed.max_days === 'number' ? allowed.max_days : 0;
  // The usual choice keeps it possible: it cannot be added later.
  days.value = longest;
  return { longest };
});
const days = ref(0);
const until = (count: number): string => new Date(Date.parse(poll.meeting?.closes ?? '') + count * DAY).toISOString();
const extended = (count: number) =>
  said(`最多延长 ${count} 天，到 ${deadline(until(count)).zh}`, `By up to ${count} day${count === 1 ? '' : 's'}, until ${deadline(until(count)).en}`);

const road = ask(() => read(api.GET('/api/v1/communities/{community}/polls/{poll}/road', { params })));
const against = computed(() => road.value?.warnings.filter(({ step }) => step === 'prepare_opening') ?? []);
const isSettled = ref(false);

const isWarned = ref(false);

const { sending, problem, key, send } = useForm();
const prepare = (): Promise<void> =>
  send(async () => {
    const body = days.value > 0 ? { extend_until: until(days.value) } : {};
    await read(api.POST('/api/v1/communities/{community}/polls/{poll}/opening', { params: { ...params, header: key(body) }, body }));
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(STEPS.opening.name)" @close="$emit('close')">
    <form @submit.prevent="prepare">
      <FormProblem :problem="problem" />
      <StepChecks v-if="road.value" :warnings="against" :against="against" />
      <h3>{{ say(T.publishes) }}</h3>
      <p>{{ say(T.openingPublish) }}</p>
      <SecrecyNote :community="community" :poll="poll.id" stage="before" @ready="isWarned = true" />
      <h3>{{ say(T.fixes) }}</h3>
      <p class="panel warn">{{ say(T.openingFix) }}</p>
      <AskedPart v-slot="{ value: { longest } }" :asked="rules">
        <div v-if="longest > 0" class="field">
          <label for="extension">{{ say(T.extend) }}</label>
          <p class="hint">{{ say(T.extendHint) }}</p>
          <select id="extension" v-model="days">
            <option v-for="count in longest" :key="count" :value="longest + 1 - count">{{ say(extended(longest + 1 - count)) }}</option>
            <option :value="0">{{ say(T.noExtension) }}</option>
          </select>
        </div>
        <p v-else>{{ say(T.noRule) }}</p>
      </AskedPart>
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending || !rules.value || !isWarned || road.waiting || !isSettled">{{
          say(STEPS.opening.act)
        }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
        <WarningsTick :against="against" @settled="isSettled = $event" />
      </div>
    </form>
  </DialogFrame>
</template>
