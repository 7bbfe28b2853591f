<script setup lang="ts">
/**
 * The dialog for publishing the candidates (公布候选人). It previews the list from their forms and explains what becomes
 * final.
 */
import { computed, ref } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { serviceNow } from '../../base/service.ts';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import StepChecks from '../road/StepChecks.vue';
import { speaksAgainst } from '../road/warnings.ts';
import WarningsTick from '../road/WarningsTick.vue';
import { STEP_WORDS, T as ROAD } from '../road/words.ts';
import { COLON, W } from '../words.ts';
import CandidateCards from './CandidateCards.vue';
import { T } from './list-words.ts';
import { loadNominations } from './nominations.ts';
import { ageBand, type ListedCandidate } from './order.ts';
import { loadForms, describeOmittedForms } from './unchecked.ts';

const { community, poll, version, order, publication, warnings } = defineProps<{
  community: string;
  poll: string;
  /** The version of the poll. */
  version: string;
  order: readonly ListedCandidate[];
  publication: Schema<'CandidatePublication'>;
  warnings: readonly Schema<'WarningShown'>[];
}>();
const emit = defineEmits<{ close: []; done: [] }>();
const words = STEP_WORDS['publish_candidates'];
const { sending, problem, send } = useForm();

/** The forms are loaded one at a time, so that a long list does not exceed the account's rate limit. */
const previewQuery = ask(async () => {
  const nominations = await loadNominations({ community, poll });
  const shown: Schema<'Candidate'>[] = [];
  for (const { number, name, building } of order) {
    const nomination = nominations.find((entry) => entry.number === number)?.id ?? '';
    const { nominee, photos } = await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/nominations/{nomination}/look', {
        params: { path: { community, poll, nomination } },
      }),
    );
    if (!nominee) continue;

    const { birth, photo: digest, political_status, occupation, resume, plans } = nominee.form;
    const photo = photos.find((entry) => entry.digest === digest)?.id;
    shown.push({
      name,
      building,
      age_band: ageBand(birth, serviceNow()),
      resume,
      plans,
      ...(political_status !== undefined && { political_status }),
      ...(occupation !== undefined && { occupation }),
      ...(photo !== undefined && {
        photo: `/api/v1/communities/${community}/polls/${poll}/nominations/${nomination}/photos/${photo}`,
      }),
    });
  }

  const road = await read(
    api.GET('/api/v1/communities/{community}/polls/{poll}/road', { params: { path: { community, poll } } }),
  );
  const forms = await loadForms({ community, poll });
  return { shown, pollWarnings: road.warnings, formsLeftOut: forms.count };
});

const relevantWarnings = computed(
  () => previewQuery.value?.pollWarnings.filter((warning) => speaksAgainst(warning, 'publish_candidates')) ?? [],
);
const areWarningsAccepted = ref(false);

const publish = (): Promise<void> =>
  send(async () => {
    await read(
      api.POST('/api/v1/communities/{community}/polls/{poll}/publish-candidates', {
        params: { path: { community, poll }, header: { 'If-Match': version } },
        body: publication,
      }),
    );
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(T.publish)" @close="$emit('close')">
    <AskedPart v-slot="{ value }" :asked="previewQuery">
      <StepChecks :warnings="value.pollWarnings" :against="relevantWarnings" />
      <div v-if="warnings.length > 0" class="panel warn">
        <h3>{{ say(T.warnings) }}</h3>
        <p v-for="warning in warnings" :key="warning.code">{{ say(warning.words) }}</p>
      </div>
      <p v-if="value.formsLeftOut" class="panel warn">{{ say(describeOmittedForms(value.formsLeftOut)) }}</p>
      <h3>{{ say(T.ownersSee) }}</h3>
      <CandidateCards :candidates="value.shown" />
      <p v-if="publication.reason"
        >{{ say(T.reason) }}{{ say(COLON) }}<span lang="zh-CN">{{ publication.reason }}</span></p
      >
      <template v-if="words">
        <h3>{{ say(ROAD.fixes) }}</h3>
        <p class="panel warn">{{ say(words.fixes) }}</p>
      </template>
      <p v-if="problem?.code === 'stale'" class="panel warn" role="alert" tabindex="-1">{{ say(T.stale) }}</p>
      <FormProblem v-else :problem="problem" />
      <div class="actions">
        <button type="button" class="button main" :disabled="sending || !areWarningsAccepted" @click="publish">{{
          say(T.publish)
        }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
        <WarningsTick :against="relevantWarnings" @settled="areWarningsAccepted = $event" />
      </div>
    </AskedPart>
  </DialogFrame>
</template>
