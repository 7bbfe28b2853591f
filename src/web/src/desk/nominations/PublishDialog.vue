<script setup lang="ts">
/** The dialog for publishing the candidates (公布候选人): the checks, the order, the consequences and a preview. */
import { Lock, Megaphone, Printer, RotateCcw } from 'lucide';
import { computed, ref } from 'vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import WarningsTick from '../timeline/WarningsTick.vue';
import { useBallotOrder } from './ballot-order.ts';
import ListPreview from './ListPreview.vue';
import { labelPublishButton, TEXTS } from './list-words.ts';
import LotDialog from './LotDialog.vue';
import LotSteps from './LotSteps.vue';
import { listAccepted, type Election, type Place } from './nominations.ts';
import { isBlocked, listWarnings } from './publish-checks.ts';
import PublishChecks from './PublishChecks.vue';
import StrokeOrder from './StrokeOrder.vue';

const { place, election, isChair } = defineProps<{ place: Place; election: Election; isChair: boolean }>();
const emit = defineEmits<{ changed: []; close: []; done: [] }>();

const { rule, order, manualOrder, reason, needsReason, publication } = useBallotOrder(() => election);
const accepted = computed(() => listAccepted(election));

const CONSEQUENCES = [
  { icon: Lock, text: TEXTS.closesNominations },
  { icon: Printer, text: TEXTS.startsDisplay },
  { icon: RotateCcw, text: TEXTS.changeRestarts },
];

const isPreviewReady = ref<boolean>(false);
const areWarningsAccepted = ref<boolean>(false);
const canPublish = computed<boolean>(() => isChair && !isBlocked(election) && order.value.length > 0);

const lotAction = ref<'announce' | 'seed'>();
function finishLotAction(): void {
  lotAction.value = undefined;
  emit('changed');
}

const [publish, { sending, problem, wrong }] = useAction(async () => {
  const params = { path: place, header: { 'If-Match': election.version } };
  const request = api.POST('/api/v1/communities/{community}/polls/{poll}/publish-candidates', {
    params,
    body: publication.value,
  });

  await request.catch((refusal: unknown) => {
    // The list may have changed since it was loaded.
    emit('changed');
    throw refusal;
  });
  emit('done');
});
</script>

<template>
  <DialogFrame class="publish-dialog" :heading="t(TEXTS.publish)" :icon="Megaphone" wide @close="$emit('close')">
    <div class="publish-columns">
      <div>
        <p v-if="problem?.code === 'stale'" class="panel warn" role="alert" tabindex="-1">{{ t(TEXTS.stale) }}</p>
        <FormProblem v-else :problem="problem" />
        <PublishChecks :place="place" :election="election" />

        <ChoiceField
          v-model="rule"
          class="order-rules"
          :class="`by-${rule}`"
          :label="t(TEXTS.rule)"
          :choices="toChoices({ strokes: TEXTS.strokes, draw: TEXTS.draw })"
        />
        <StrokeOrder
          v-if="rule === 'strokes'"
          v-model:reason="reason"
          :groups="election.proposal.groups"
          :order="order"
          :can-edit="isChair"
          :needs-reason="needsReason"
          :wrong="wrong['reason']"
          @reorder="manualOrder = $event"
        />
        <LotSteps
          v-else
          :poll="place.poll"
          :lots="election.proposal.lots"
          :all="accepted"
          :decided="election.proposal.undecided === 0"
          :can-draw="isChair"
          @act="lotAction = $event"
        />

        <h3>{{ t(TEXTS.afterwards) }}</h3>
        <ul class="icon-lines">
          <li v-for="{ icon, text } in CONSEQUENCES" :key="text.en">
            <AppIcon class="soft" :icon="icon" />{{ t(text) }}
          </li>
        </ul>
      </div>

      <ListPreview
        :place="place"
        :nominations="election.nominations"
        :order="order.length > 0 ? order : accepted"
        :is-numbered="order.length > 0"
        @ready="isPreviewReady = $event"
      />
    </div>

    <div class="actions">
      <button
        v-if="canPublish"
        type="button"
        class="button main"
        :disabled="sending || !isPreviewReady || !areWarningsAccepted"
        @click="publish"
      >
        {{ t(labelPublishButton(order.length)) }}
      </button>
      <button type="button" class="button" @click="$emit('close')">{{ t(TEXTS.notNow) }}</button>
      <WarningsTick v-if="canPublish" :against="listWarnings(election)" @settled="areWarningsAccepted = $event" />
      <p v-else-if="!isChair" class="grow">{{ t(TEXTS.chairOnly) }}</p>
    </div>
  </DialogFrame>

  <LotDialog v-if="lotAction" v-bind="place" :act="lotAction" @close="lotAction = undefined" @done="finishLotAction" />
</template>
