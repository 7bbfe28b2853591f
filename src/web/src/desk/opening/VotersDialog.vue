<script setup lang="ts">
/** Freezes the voters, and decides who makes their credentials. */
import { computed, ref } from 'vue';
import { ask } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
import { useDraft } from '../draft.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import StepChecks from '../road/StepChecks.vue';
import WarningsTick from '../road/WarningsTick.vue';
import { W } from '../words.ts';
import { PAPER_ONLY, REASONS, STEPS, T } from './words.ts';

const { community, poll, isPaperOnly } = defineProps<{ community: string; poll: string; isPaperOnly: boolean }>();
const emit = defineEmits<{ close: []; done: [] }>();
const maker = ref<'service' | 'authority'>('service');
const { fields, clear } = useDraft(`voters/${poll}`, { reason: '', because: '' });
const OTHER = 'other';
const reasons = computed(() => [
  ...Object.values(REASONS).map((own) => ({ value: own.zh, name: say(own) })),
  { value: OTHER, name: say(T.otherReason) },
]);
const { sending, problem, wrong, key, send } = useForm();

const road = ask(() =>
  read(api.GET('/api/v1/communities/{community}/polls/{poll}/road', { params: { path: { community, poll } } })),
);
/** Only an authority needs anything that may be missing here. */
const against = computed(() =>
  maker.value === 'authority' ? (road.value?.warnings.filter(({ step }) => step === 'freeze_voters') ?? []) : [],
);
const isSettled = ref(false);

const freeze = (): Promise<void> =>
  send(async () => {
    const chosen = fields.reason === OTHER ? fields.because : fields.reason;
    const because = isPaperOnly ? PAPER_ONLY.reason.zh : chosen;
    const body = maker.value === 'service' ? { made_by: maker.value, because } : { made_by: maker.value };
    await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/voters', {
        params: { path: { community, poll }, header: key(body) },
        body,
      }),
    );
    clear();
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(STEPS.voters.name)" @close="$emit('close')">
    <form @submit.prevent="freeze">
      <FormProblem :problem="problem" />
      <fieldset v-if="!isPaperOnly" class="field">
        <legend>{{ say(T.maker) }}</legend>
        <p class="hint">{{ say(T.makerHint) }}</p>
        <div>
          <label class="choice"
            ><input v-model="maker" type="radio" name="maker" value="service" required /><span
              ><strong>{{ say(T.service) }}</strong> <span class="tag good">{{ say(T.serviceAdvised) }}</span>{{ ' '
              }}<small>{{ say(T.serviceWhy) }}</small></span
            ></label
          >
          <label class="choice"
            ><input v-model="maker" type="radio" name="maker" value="authority" required /><span
              ><strong>{{ say(T.authority) }}</strong> <small>{{ say(T.authorityWhy) }}</small></span
            ></label
          >
        </div>
      </fieldset>
      <ChoiceField
        v-if="!isPaperOnly && maker === 'service'"
        v-model="fields.reason"
        :label="say(T.because)"
        :choices="reasons"
      />
      <TextField
        v-if="maker === 'service' && fields.reason === OTHER"
        v-model="fields.because"
        :label="say(T.ownReason)"
        :hint="say(T.becauseHint)"
        :lines="2"
        :most="400"
        :wrong="wrong['because']"
      />
      <StepChecks v-if="against.length > 0" :warnings="against" :against="against" />
      <p v-if="isPaperOnly" class="panel warn">{{ say(PAPER_ONLY.votersFix) }}</p>
      <p v-else class="panel warn">{{ say(T.votersFix) }} {{ say(T.votersPublish) }}</p>
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending || road.waiting || !isSettled">{{
          say(STEPS.voters.act)
        }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
        <WarningsTick :against="against" @settled="isSettled = $event" />
      </div>
    </form>
  </DialogFrame>
</template>
