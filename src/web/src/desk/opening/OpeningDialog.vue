<script setup lang="ts">
/** Locks the trustees, voters and rules so that voting can open. */
import { computed, ref } from 'vue';
import type { Form } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { deadline } from '../calendar.ts';
import FormDialog from '../parts/FormDialog.vue';
import StepChecks from '../timeline/StepChecks.vue';
import WarningsTick from '../timeline/WarningsTick.vue';
import { listLockWarnings, lockSetup, proposeExtension } from './locks.ts';
import { readPreparation } from './steps.ts';
import { PAPER_ONLY, STEPS, TEXTS } from './words.ts';

const { poll } = defineProps<{ poll: Schema<'Poll'> }>();

/** The latest time to which voting may be extended. Empty if no extension is allowed. */
const extendUntil = ref('');
const timeline = useQuery(async () => {
  const preparation = await readPreparation(poll.community, poll.id);
  const ends = (preparation.timeline.extension_ends ?? [])
    .map((until, index) => ({ until, days: index + 1 }))
    .reverse();
  extendUntil.value = proposeExtension(preparation);
  return { preparation, ends };
});
const describeExtension = (days: number, until: string): Bilingual =>
  bilingual(
    `最多延长 ${days} 天，到 ${deadline(until).zh}`,
    `By up to ${days} day${days === 1 ? '' : 's'}, until ${deadline(until).en}`,
  );

const stepWarnings = computed(() => (timeline.value ? listLockWarnings(timeline.value.preparation) : []));
const areWarningsAccepted = ref(false);

async function prepare(key: Form['key']): Promise<void> {
  if (timeline.value) await lockSetup(timeline.value.preparation, extendUntil.value, key);
}
</script>

<template>
  <FormDialog
    :heading="t(STEPS.opening.name)"
    :button="t(STEPS.opening.act)"
    :disabled="!timeline.value || !areWarningsAccepted"
    :submit="prepare"
  >
    <StepChecks v-if="timeline.value" :warnings="stepWarnings" :against="stepWarnings" />
    <h3>{{ t(TEXTS.publishes) }}</h3>
    <p>{{ t((poll.paper_only ? PAPER_ONLY : TEXTS).openingPublish) }}</p>
    <h3>{{ t(TEXTS.fixes) }}</h3>
    <p class="panel warn">{{ t((poll.paper_only ? PAPER_ONLY : TEXTS).openingFix) }}</p>
    <AskedPart v-slot="{ value: { ends } }" :asked="timeline">
      <div v-if="ends.length > 0" class="field">
        <label for="extension">{{ t(TEXTS.extend) }}</label>
        <p class="hint">{{ t(TEXTS.extendHint) }}</p>
        <select id="extension" v-model="extendUntil">
          <option v-for="{ until, days } in ends" :key="until" :value="until">
            {{ t(describeExtension(days, until)) }}
          </option>
          <option value="">{{ t(TEXTS.noExtension) }}</option>
        </select>
      </div>
      <p v-else>{{ t(TEXTS.noRule) }}</p>
    </AskedPart>
    <template #actions><WarningsTick :against="stepWarnings" @settled="areWarningsAccepted = $event" /></template>
  </FormDialog>
</template>
