<script setup lang="ts">
/** Resolves a tie by drawing lots or holding a revote, as the poll's rules require. */
import { ref } from 'vue';
import { useRouter } from 'vue-router';
import type { Form } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { serviceNow } from '../../base/service.ts';
import { t } from '../../i18n/index.ts';
import type { Committee } from '../../public/result/shape.ts';
import TieLotView from '../../public/result/TieLotView.vue';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import NewsButton from '../news/NewsButton.vue';
import { describeTieLot } from '../news/texts.ts';
import { TEXTS as LOT } from '../nominations/list-words.ts';
import LotDialog from '../nominations/LotDialog.vue';
import FormDialog from '../parts/FormDialog.vue';
import { listPolls, readPoll } from '../polls.ts';
import { loadWork, usePlace } from '../work.ts';
import { TIE } from './words.ts';

const { community, poll, item, lot, published } = defineProps<{
  community: string;
  poll: string;
  item: Committee;
  lot: Schema<'TieLot'> | null;
  published: boolean;
}>();
const emit = defineEmits<{ changed: [] }>();

const params = { path: { community, poll } };
const tieBreak = useQuery(async () => {
  const [{ rules }, { tasks }, polls] = await Promise.all([
    api.GET('/api/v1/communities/{community}/polls/{poll}/rules', { params }),
    api.GET('/api/v1/communities/{community}/tasks', { params: { path: { community } } }),
    listPolls(community),
  ]);

  // The poll list omits `revote_of`, so load the details of each later poll.
  const laterPolls = polls
    .slice(polls.findIndex(({ id }) => id === poll) + 1)
    .filter(({ state }) => state !== 'cancelled');
  const laterDetails = await Promise.all(laterPolls.map(({ id }) => readPoll({ community, poll: id })));

  // A recount that changes who is tied outdates a re-vote, and the service then asks for a new one.
  const isUnsettled = tasks.some((task) => task.kind === 'settle_tie' && task.poll === poll);
  return {
    byLot: rules.some(({ key, value }) => key === 'tie' && value === 'lot'),
    revote: isUnsettled ? undefined : laterDetails.filter((details) => details.revote_of === poll).pop(),
  };
});

const { ties } = item.readings.by_rule;
const hasSeatTie = ties.some(({ seats }) => seats > 0);
const hasAlternateTie = ties.some(({ seats }) => seats === 0);
/** A draw decides every tie, except one for a seat that goes to a re-vote. */
const listUndecided = (byLot: boolean): typeof ties => ties.filter(({ seats }) => !lot?.seed || (seats > 0 && !byLot));
const { isChair } = usePlace();
const openDialog = ref<'announce' | 'seed' | 'revote'>();

function showLot(): void {
  openDialog.value = undefined;
  emit('changed');
}

const router = useRouter();
async function beginRevote(key: Form['key']): Promise<void> {
  const { id } = await api.POST('/api/v1/communities/{community}/polls/{poll}/revote', {
    params: { ...params, header: key('tie') },
  });
  await loadWork();
  await router.push(linkTo('', community, id));
}
</script>

<template>
  <section class="card">
    <h2>{{ t(TIE.heading) }}</h2>
    <AskedPart v-slot="{ value: { byLot, revote } }" :asked="tieBreak">
      <p v-for="(tie, index) in listUndecided(byLot)" :key="index">
        <strong lang="zh-CN">{{ tie.candidates.map((position) => item.options[position]?.name).join('、') }}</strong>
        {{ t(TIE.contest(tie)) }}
      </p>
      <template v-if="lot">
        <TieLotView :lot="lot" :item="item" />
        <p><NewsButton :write="() => (lot ? describeTieLot(lot) : undefined)" :poll="poll" /></p>
        <template v-if="!lot.seed">
          <button
            v-if="isChair && Date.parse(lot.seed_from) <= serviceNow()"
            type="button"
            class="button main"
            @click="openDialog = 'seed'"
          >
            {{ t(LOT.enter) }}
          </button>
          <p v-else>{{ t(LOT.waits) }}</p>
        </template>
      </template>
      <template v-else-if="byLot || hasAlternateTie">
        <p>{{ t(byLot && hasSeatTie ? TIE.byLot : TIE.alternatesByLot) }}</p>
        <button v-if="isChair && published" type="button" class="button main" @click="openDialog = 'announce'">
          {{ t(LOT.announce) }}
        </button>
      </template>
      <RouterLink v-if="revote" class="button" :to="linkTo('', community, revote.id)">{{ t(TIE.toRevote) }}</RouterLink>
      <template v-else-if="!byLot && hasSeatTie">
        <p>{{ t(TIE.byRevote) }}</p>
        <button v-if="isChair && published" type="button" class="button main" @click="openDialog = 'revote'">
          {{ t(TIE.revote) }}
        </button>
      </template>
    </AskedPart>
    <FormDialog
      v-if="openDialog === 'revote'"
      :heading="t(TIE.revote)"
      :warning="t(TIE.revoteNote)"
      :submit="beginRevote"
      @close="openDialog = undefined"
    />
    <LotDialog
      v-else-if="openDialog"
      v-bind="params.path"
      :act="openDialog"
      tie
      @close="openDialog = undefined"
      @done="showLot"
    />
  </section>
</template>
