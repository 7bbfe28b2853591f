<script setup lang="ts">
/** Records the hand-out of paper ballots, and reprints damaged ones. */
import { computed, ref, shallowRef } from 'vue';
import { room } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import OwnerChangeHelp from '../owner-changes/OwnerChangeHelp.vue';
import type { ListQuery } from '../pages.ts';
import ListFrame from '../parts/ListFrame.vue';
import ListTable from '../parts/ListTable.vue';
import SheetView from '../parts/SheetView.vue';
import TestPage from '../parts/TestPage.vue';
import BalancePart from './BalancePart.vue';
import HandOutPart from './HandOutPart.vue';
import { readBallots } from './issue.ts';
import { usePapers } from './papers.ts';
import { PRINT_TEXTS } from './print-words.ts';
import { STATES, TEXTS } from './words.ts';

const { community, poll } = defineProps<{ community: string; poll: string }>();
const path = { community, poll };
const { asked, isTeller } = usePapers(community, poll);
const canIssue = computed(() => ['announced', 'open'].includes(asked.value?.details.state ?? ''));

const sheet = shallowRef<string>();
const isListOpen = ref(false);
const handOutCount = ref(0);
const [reprint, { sending, problem }] = useAction(async (number: number) => {
  sheet.value = await readBallots(path, { number });
});

const loadPage = ({ q, cursor }: ListQuery) =>
  api.GET('/api/v1/communities/{community}/polls/{poll}/papers/list', {
    params: { path, query: { ...(q && { q }), ...(cursor && { cursor }), count: true } },
  });
</script>

<template>
  <h1 class="unseen">{{ t(TEXTS.print) }}</h1>
  <p v-if="!isTeller" class="empty">{{ t(TEXTS.forTellers) }}</p>
  <AskedPart v-else v-slot="{ value: { details, papers } }" :asked="asked">
    <FormProblem :problem="problem" />
    <p v-if="!canIssue" class="empty">{{ t(TEXTS.printWhen) }}</p>
    <section v-else class="card">
      <h2>{{ t(TEXTS.printHeading) }}</h2>
      <p>{{ t(PRINT_TEXTS.how) }}</p>
      <p v-if="details.state === 'announced'">{{ t(TEXTS.tooEarly) }}</p>
      <div class="side-by-side">
        <p>
          <RouterLink
            class="button"
            :class="{ main: papers.balance.issued === 0 }"
            :to="linkTo('homes', community, poll)"
          >
            {{ t(TEXTS.chooseHomes) }}
          </RouterLink>
        </p>
        <TestPage :poll="poll" />
      </div>
    </section>
    <HandOutPart
      v-if="papers.balance.issued > 0"
      :issued-count="papers.balance.issued"
      :is-in-time="canIssue"
      @changed="handOutCount += 1"
    />
    <OwnerChangeHelp v-if="canIssue" />
    <BalancePart :balance="papers.balance" />
    <FoldPart
      v-if="papers.balance.printed > 0"
      :title="t(TEXTS.all)"
      @toggle="isListOpen = ($event.target as HTMLDetailsElement).open"
    >
      <ListFrame
        v-if="isListOpen"
        :key="JSON.stringify([papers.balance, handOutCount])"
        v-slot="{ rows }"
        :page="loadPage"
        :search="t(TEXTS.search)"
        :sheet="{ path: `/api/v1/communities/${community}/polls/${poll}/papers/list`, name: t(PRINT_TEXTS.ballots) }"
      >
        <ListTable :headings="[TEXTS.serial, TEXTS.room, TEXTS.state, null]" :label="TEXTS.all">
          <tr v-for="{ serial, address, state, number } in rows" :key="serial">
            <th scope="row">{{ serial }}</th>
            <td>{{ address && t(room(address)) }}</td>
            <td>{{ t(STATES[state]) }}</td>
            <td>
              <button
                v-if="canIssue && number && ['issued', 'handed_over'].includes(state)"
                type="button"
                class="small-button"
                :disabled="sending"
                @click="reprint(number)"
              >
                {{ t(TEXTS.again) }}
              </button>
            </td>
          </tr>
        </ListTable>
      </ListFrame>
    </FoldPart>
  </AskedPart>
  <SheetView v-if="sheet" :html="sheet" :name="t(PRINT_TEXTS.ballots)" prints-at-once @close="sheet = undefined" />
</template>
