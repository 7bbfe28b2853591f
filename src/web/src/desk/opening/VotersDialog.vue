<script setup lang="ts">
/** Locks the voter list and chooses who generates the credentials. */
import { computed, ref } from 'vue';
import { ask } from '../../base/asked.ts';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
import { useDraft } from '../draft.ts';
import FormDialog from '../parts/FormDialog.vue';
import StepChecks from '../road/StepChecks.vue';
import WarningsTick from '../road/WarningsTick.vue';
import { lockVoters } from './locks.ts';
import { PAPER_ONLY, REASONS, STEPS, T } from './words.ts';

const { community, poll, isPaperOnly } = defineProps<{ community: string; poll: string; isPaperOnly: boolean }>();
const emit = defineEmits<{ close: []; done: [] }>();
const issuer = ref<'service' | 'authority'>('service');
const { fields, clear } = useDraft(`voters/${poll}`, { reason: '', because: '' });
const OTHER = 'other';
const reasons = computed(() => [
  ...Object.values(REASONS).map((reason) => ({ value: reason.zh, name: say(reason) })),
  { value: OTHER, name: say(T.otherReason) },
]);

const road = ask(() =>
  read(api.GET('/api/v1/communities/{community}/polls/{poll}/road', { params: { path: { community, poll } } })),
);
/** The warnings for this step apply only when an independent authority generates the credentials. */
const warnings = computed(() =>
  issuer.value === 'authority' ? (road.value?.warnings.filter(({ step }) => step === 'freeze_voters') ?? []) : [],
);
const areWarningsAccepted = ref(false);

async function submit(key: Form['key']): Promise<void> {
  const chosen = fields.reason === OTHER ? fields.because : fields.reason;
  const because = isPaperOnly ? PAPER_ONLY.reason : chosen;

  await lockVoters({ community, poll }, issuer.value === 'service' ? because : undefined, key);
  clear();
  emit('done');
}
</script>

<template>
  <FormDialog
    :heading="say(STEPS.voters.name)"
    :button="say(STEPS.voters.act)"
    :disabled="road.waiting || !areWarningsAccepted"
    :submit="submit"
    @close="$emit('close')"
  >
    <template #default="{ wrong }">
      <fieldset v-if="!isPaperOnly" class="field">
        <legend>{{ say(T.maker) }}</legend>
        <p class="hint">{{ say(T.makerHint) }}</p>
        <div>
          <label class="choice"
            ><input v-model="issuer" type="radio" name="maker" value="service" required /><span
              ><strong>{{ say(T.service) }}</strong> <span class="tag good">{{ say(T.serviceAdvised) }}</span>{{ ' '
              }}<small>{{ say(T.serviceWhy) }}</small></span
            ></label
          >
          <label class="choice"
            ><input v-model="issuer" type="radio" name="maker" value="authority" required /><span
              ><strong>{{ say(T.authority) }}</strong> <small>{{ say(T.authorityWhy) }}</small></span
            ></label
          >
        </div>
      </fieldset>
      <ChoiceField
        v-if="!isPaperOnly && issuer === 'service'"
        v-model="fields.reason"
        :label="say(T.because)"
        :choices="reasons"
      />
      <TextField
        v-if="issuer === 'service' && fields.reason === OTHER"
        v-model="fields.because"
        :label="say(T.ownReason)"
        :hint="say(T.becauseHint)"
        :lines="2"
        :most="400"
        :wrong="wrong['because']"
      />
      <StepChecks v-if="warnings.length > 0" :warnings="warnings" :against="warnings" />
      <p v-if="isPaperOnly" class="panel warn">{{ say(PAPER_ONLY.votersFix) }}</p>
      <p v-else class="panel warn">{{ say(T.votersFix) }} {{ say(T.votersPublish) }}</p>
    </template>
    <template #actions><WarningsTick :against="warnings" @settled="areWarningsAccepted = $event" /></template>
  </FormDialog>
</template>
