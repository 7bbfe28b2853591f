<script setup lang="ts">
/** Locks the trustees, voters and rules so that voting can open. */
import { computed, ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { deadline } from '../calendar.ts';
import FormDialog from '../parts/FormDialog.vue';
import SecrecyNote from '../parts/SecrecyNote.vue';
import StepChecks from '../road/StepChecks.vue';
import WarningsTick from '../road/WarningsTick.vue';
import { listLockWarnings, lockSetup, proposeExtension } from './locks.ts';
import { readPreparation } from './steps.ts';
import { PAPER_ONLY, STEPS, T } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: Schema<'Poll'> }>();
const emit = defineEmits<{ close: []; done: [] }>();

/** The latest time to which voting may be extended. Empty if no extension is allowed. */
const extendUntil = ref('');
const road = ask(async () => {
  const preparation = await readPreparation(community, poll.id);
  const ends = (preparation.road.extension_ends ?? []).map((until, index) => ({ until, days: index + 1 })).reverse();
  extendUntil.value = proposeExtension(preparation);
  return { preparation, ends };
});
const describeExtension = (days: number, until: string): Said =>
  said(
    `最多延长 ${days} 天，到 ${deadline(until).zh}`,
    `By up to ${days} day${days === 1 ? '' : 's'}, until ${deadline(until).en}`,
  );

const stepWarnings = computed(() => (road.value ? listLockWarnings(road.value.preparation) : []));
const areWarningsAccepted = ref(false);

const isSecrecyNoteReady = ref(false);

async function prepare(key: Form['key']): Promise<void> {
  if (!road.value) return;

  await lockSetup(road.value.preparation, extendUntil.value, key);
  emit('done');
}
</script>

<template>
  <FormDialog
    :heading="say(STEPS.opening.name)"
    :button="say(STEPS.opening.act)"
    :disabled="!road.value || !isSecrecyNoteReady || !areWarningsAccepted"
    :submit="prepare"
    @close="$emit('close')"
  >
    <StepChecks v-if="road.value" :warnings="stepWarnings" :against="stepWarnings" />
    <h3>{{ say(T.publishes) }}</h3>
    <p>{{ say((poll.paper_only ? PAPER_ONLY : T).openingPublish) }}</p>
    <SecrecyNote :community="community" :poll="poll.id" stage="before" @ready="isSecrecyNoteReady = true" />
    <h3>{{ say(T.fixes) }}</h3>
    <p class="panel warn">{{ say((poll.paper_only ? PAPER_ONLY : T).openingFix) }}</p>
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
    <template #actions><WarningsTick :against="stepWarnings" @settled="areWarningsAccepted = $event" /></template>
  </FormDialog>
</template>
