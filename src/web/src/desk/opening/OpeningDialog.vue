<script setup lang="ts">
/** Prepares the opening: fixes everything that is decided before the voting. */
import { computed, ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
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

/** The latest end that an extension may have; empty for none. */
const extendUntil = ref('');
const road = ask(async () => {
  const own = await read(api.GET('/api/v1/communities/{community}/polls/{poll}/road', { params }));
  const ends = (own.extension_ends ?? []).map((until, index) => ({ until, days: index + 1 })).reverse();
  // The usual choice keeps it possible: it cannot be added later.
  extendUntil.value = ends[0]?.until ?? '';
  return { warnings: own.warnings, ends };
});
const describeExtension = (days: number, until: string): Said =>
  said(
    `最多延长 ${days} 天，到 ${deadline(until).zh}`,
    `By up to ${days} day${days === 1 ? '' : 's'}, until ${deadline(until).en}`,
  );

const against = computed(() => road.value?.warnings.filter(({ step }) => step === 'prepare_opening') ?? []);
const isSettled = ref(false);

const isWarned = ref(false);

const { sending, problem, key, send } = useForm();
const prepare = (): Promise<void> =>
  send(async () => {
    const body = extendUntil.value ? { extend_until: extendUntil.value } : {};
    await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/opening', {
        params: { ...params, header: key(body) },
        body,
      }),
    );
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
      <AskedPart v-slot="{ value: { ends } }" :asked="road">
        <div v-if="ends.length > 0" class="field">
          <label for="extension">{{ say(T.extend) }}</label>
          <p class="hint">{{ say(T.extendHint) }}</p>
          <select id="extension" v-model="extendUntil">
            <option v-for="{ until, days } in ends" :key="until" :value="until">{{
              say(describeExtension(days, until))
            }}</option>
            <option value="">{{ say(T.noExtension) }}</option>
          </select>
        </div>
        <p v-else>{{ say(T.noRule) }}</p>
      </AskedPart>
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending || !road.value || !isWarned || !isSettled">{{
          say(STEPS.opening.act)
        }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
        <WarningsTick :against="against" @settled="isSettled = $event" />
      </div>
    </form>
  </DialogFrame>
</template>
