<script setup lang="ts">
/** Lets staff share a running consultation, follow its progress, enter paper forms, and close or cancel it. */
import { ClipboardList } from 'lucide';
import { computed, ref } from 'vue';
import type { Form } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import { useQuery } from '../../base/query.ts';
import { describeMajority } from '../../community/lists/words.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import VerdictCard from '../term/VerdictCard.vue';
import { tell } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import CancelDialog from './CancelDialog.vue';
import CommentsPart from './CommentsPart.vue';
import HouseholdsPart from './HouseholdsPart.vue';
import type { ListPath, NamedList } from './list.ts';
import PaperDialog from './PaperDialog.vue';
import AnnounceCard from './AnnounceCard.vue';
import TotalsTable from './TotalsTable.vue';
import { TEXTS } from './words.ts';

const { path, list, onChanged } = defineProps<{
  path: ListPath;
  list: NamedList;
  mayAct: boolean;
  onChanged: () => Promise<void>;
}>();
const progressQuery = useQuery(async () => {
  const [totals, { items }] = await Promise.all([
    api.GET('/api/v1/communities/{community}/lists/{list}/progress', { params: { path } }),
    api.GET('/api/v1/communities/{community}/lists/{list}/households', { params: { path } }),
  ]);
  return { totals, households: items };
});

const isOpen = computed(() => list.state === 'open');
const isOver = computed(() => isOpen.value && (!list.takes_lines || progressQuery.value?.totals.silent.people === 0));
/** After the deadline, staff should enter the paper forms and wait. If they close early, the result discloses it. */
const isInLateEntry = computed(() => isOpen.value && !list.takes_lines);
const advice = computed(() => {
  if (!isOpen.value) return TEXTS.opensLater(list);
  if (!list.takes_lines) return TEXTS.timeIsUp;
  return isOver.value ? TEXTS.everybodyAnswered : TEXTS.answerBy(list);
});
/** Until the first response arrives, the totals are hidden and notifying owners is the main action. */
const hasAnswers = computed(() => (progressQuery.value?.totals.answered.people ?? 0) > 0);
/** A recorded vote cannot be cancelled after its deadline, because it must get a verdict. */
const mayCancel = computed(() => list.purpose !== 'signed_vote' || !isOpen.value || list.takes_lines);

const dialog = ref<'paper' | 'close' | 'cancel'>();
/** Used as a `key`, so that the comments reload on every refresh. */
const refreshCount = ref(0);

async function refresh(): Promise<void> {
  await Promise.all([progressQuery.again(), onChanged()]);
  refreshCount.value += 1;
}

async function close(key: Form['key']): Promise<void> {
  await api.POST('/api/v1/communities/{community}/lists/{list}/close', { params: { path }, headers: key('over') });
  await onChanged();
  tell(TEXTS.listClosed);
  window.scrollTo(0, 0);
}
</script>

<template>
  <AskedPart v-slot="{ value: { totals, households } }" :asked="progressQuery">
    <VerdictCard
      :icon="ClipboardList"
      :heading="t(isOpen ? TEXTS.answeredOf(totals.answered.people, totals.entitled.people) : TEXTS.onNotice)"
      :note="t(advice)"
    >
      <div v-if="isOpen">
        <button
          v-if="mayAct"
          type="button"
          class="button"
          :class="{ main: isInLateEntry || (hasAnswers && !isOver) }"
          @click="dialog = 'paper'"
        >
          {{ t(TEXTS.enterPaperForms) }}
        </button>
        <button
          v-if="mayAct && (isOver || list.purpose === 'opinion')"
          type="button"
          class="button"
          :class="{ main: isOver && !isInLateEntry }"
          @click="dialog = 'close'"
        >
          {{ t(TEXTS.closeList) }}
        </button>
        <button type="button" class="button" :disabled="progressQuery.waiting" @click="refresh">
          {{ t(DESK_TEXTS.refresh) }}
        </button>
      </div>
    </VerdictCard>
    <p v-if="isInLateEntry && list.entry_ends_at" class="panel warn">{{ t(TEXTS.entryEnds(list.entry_ends_at)) }}</p>
    <p v-if="list.phone_note" class="panel warn">{{ t(list.phone_note) }}</p>
    <section v-if="hasAnswers" class="card">
      <header>
        <h2>{{ t(TEXTS.progress) }}</h2>
        <p>{{ t(TEXTS.progressHint) }}</p>
      </header>
      <p v-if="list.subject">{{ t(describeMajority(list.subject)) }}</p>
      <TotalsTable :list="list" :totals="totals" />
    </section>
    <AnnounceCard v-if="!isOver" :path="path" :list="list" :is-next-step="!hasAnswers" />
    <CommentsPart v-if="list.purpose === 'comments'" :key="refreshCount" :path="path" :list="list" :may-act="mayAct" />
    <slot />
    <HouseholdsPart v-if="isOpen" :path="path" :households="households" />
    <FoldPart v-if="mayAct && mayCancel" :title="t(TEXTS.endingRules)">
      <p v-if="list.purpose !== 'opinion'">{{ t(TEXTS.closeLater) }}</p>
      <p v-if="list.entry_ends_at">{{ t(TEXTS.entryEnds(list.entry_ends_at)) }}</p>
      <button type="button" class="button" @click="dialog = 'cancel'">{{ t(TEXTS.cancelList) }}</button>
    </FoldPart>
    <PaperDialog v-if="dialog === 'paper'" :path="path" :list="list" @entered="refresh" @close="dialog = undefined" />
  </AskedPart>
  <FormDialog
    v-if="dialog === 'close'"
    :heading="t(TEXTS.closeList)"
    :warning="t(TEXTS.closeNote(list.takes_lines))"
    :submit="close"
    @close="dialog = undefined"
  />
  <CancelDialog
    v-if="dialog === 'cancel'"
    :path="path"
    :is-open-vote="isOpen && list.purpose === 'signed_vote'"
    @done="onChanged"
    @close="dialog = undefined"
  />
</template>
