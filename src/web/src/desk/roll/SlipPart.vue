<script setup lang="ts">
/** Shows the status and delivery history of an owner's slip in one poll. */
import { computed, shallowRef, watch } from 'vue';
import { useRoute } from 'vue-router';
import { room } from '../../base/figures.ts';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import FlatRequest from '../requests/FlatRequest.vue';
import type { VoterRequest } from '../requests/words.ts';
import type { Role } from '../screen.ts';
import { COLON } from '../words.ts';
import { addressOf } from './flats.ts';
import PaperPart from './PaperPart.vue';
import SlipActions from './SlipActions.vue';
import SlipRecords from './SlipRecords.vue';
import { FLAT_TEXTS, SLIPS } from './words.ts';

const { community, poll, flat, roles } = defineProps<{
  community: string;
  poll: Schema<'VoterInPoll'>;
  flat: Schema<'RollUnit'>;
  roles: readonly Role[];
}>();
defineEmits<{ changed: [] }>();
/** Canvassers see only the slips of their buildings. */
const seesAllBuildings = roles.some((role) => role !== 'canvasser' && role !== 'operator');

// Not every role may read owners' requests, so load them only when the user came from the requests screen.
const cameFromRequests = useRoute().query['asked'] === poll.poll;
const requestsQuery = useQuery(async () => {
  const { slip } = poll;

  if (!cameFromRequests || !slip) return [];
  const params = { path: { community, poll: poll.poll }, query: { q: slip.room, limit: 200 } };
  const { items } = await read(api.GET('/api/v1/communities/{community}/polls/{poll}/voter-requests', { params }));
  return items.filter(({ number }) => number === slip.number);
});
watch(
  () => poll,
  () => requestsQuery.again(),
);

/** Includes requests completed on this page, because the slip or ballot still has to be delivered. */
const requests = shallowRef<readonly VoterRequest[]>([]);
const isOpen = ({ id }: VoterRequest): boolean => requestsQuery.value?.some((request) => request.id === id) ?? true;
watch(
  () => requestsQuery.value,
  (open) => {
    if (open) requests.value = [...requests.value.filter((request) => !isOpen(request)), ...open];
  },
);

const TEXTS = {
  paper: bilingual('纸质选票', 'Paper ballot'),
  paperOnly: bilingual(
    '这次只用纸质选票，由计票人印发。',
    'This poll uses only paper ballots, which the tellers issue.',
  ),
  oldSlip: bilingual('原来的通知单', 'The earlier slip'),
  slip: bilingual('现在的通知单', 'The current slip'),
};

/** Says which slip the status refers to, so that it is not mistaken for the status of the request above it. */
const slipName = computed(() =>
  requests.value.some((request) => request.wants === 'slip' && isOpen(request)) ? TEXTS.oldSlip : TEXTS.slip,
);
const wantsOnlyPaper = computed(
  () => requests.value.length > 0 && requests.value.every(({ wants }) => wants === 'paper'),
);
</script>

<template>
  <section class="card">
    <h2>{{ t(poll.paper_only ? TEXTS.paper : FLAT_TEXTS.slipInFull) }} <small lang="zh-CN">{{ poll.title }}</small></h2>
    <p v-if="!poll.slip">{{ t(seesAllBuildings ? FLAT_TEXTS.noVote : FLAT_TEXTS.elsewhere) }}</p>
    <template v-else>
      <FlatRequest
        v-for="request in requests"
        :key="request.id"
        :community="community"
        :poll="poll.poll"
        :request="request"
        :is-open="isOpen(request)"
        :needs-delivery="!['handed_over', 'sent'].includes(poll.slip.state)"
        :is-teller="poll.papers !== undefined"
        :sees-staff="seesAllBuildings"
      />
      <p v-if="poll.paper_only">{{ t(TEXTS.paperOnly) }}</p>
      <p v-else>
        <template v-if="requests.length > 0">
          {{ t(slipName) }}{{ t(COLON) }}
        </template>
        <strong>{{ t(SLIPS[poll.slip.state]) }}</strong>
        <template v-if="poll.slip.room !== addressOf(flat)">
          · {{ t(FLAT_TEXTS.home) }}
          <RouterLink :to="linkTo(`roll/${encodeURIComponent(poll.slip.room)}`, community)">
            {{ t(room(poll.slip.address)) }}
          </RouterLink>
        </template>
      </p>
      <SlipActions
        v-if="roles.includes('chair') && !poll.paper_only && poll.state !== 'closed'"
        :community="community"
        :poll="poll"
        :slip="poll.slip"
        :wants-paper="wantsOnlyPaper"
        @changed="$emit('changed')"
      />
      <p v-else-if="!poll.paper_only && poll.state !== 'closed'" class="soft">{{ t(FLAT_TEXTS.chairOnly) }}</p>
      <SlipRecords
        v-if="poll.slip.deliveries.length > 0"
        :community="community"
        :poll="poll.poll"
        :deliveries="poll.slip.deliveries"
        :is-chair="roles.includes('chair')"
        @changed="$emit('changed')"
      />
      <PaperPart
        v-if="poll.papers"
        :community="community"
        :poll="poll.poll"
        :number="poll.slip.number"
        :papers="poll.papers"
        @changed="$emit('changed')"
      />
    </template>
  </section>
</template>
