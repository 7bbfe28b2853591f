<script setup lang="ts">
/** Shows the status and delivery history of an owner's slip in one poll. */
import { room } from '../../base/figures.ts';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../link.ts';
import { useCommunity } from '../parts/place.ts';
import { addressOf } from './flats.ts';
import PaperPart from './PaperPart.vue';
import SlipActions from './SlipActions.vue';
import SlipRecords from './SlipRecords.vue';
import { FLAT_TEXTS, SLIPS } from './words.ts';

defineProps<{ poll: Schema<'VoterInPoll'>; flat: Schema<'RollUnit'> }>();
defineEmits<{ changed: [] }>();

const { community, roles, isChair } = useCommunity();
/** Canvassers see only the slips of their buildings. */
const seesAllBuildings = roles.value.some((role) => role !== 'canvasser' && role !== 'operator');

const TEXTS = {
  paper: bilingual('纸质选票', 'Paper ballot'),
  paperOnly: bilingual(
    '这次只用纸质选票，由计票人印发。',
    'This poll uses only paper ballots, which the tellers issue.',
  ),
};
</script>

<template>
  <section class="card">
    <h2>{{ t(poll.paper_only ? TEXTS.paper : FLAT_TEXTS.slipInFull) }} <small lang="zh-CN">{{ poll.title }}</small></h2>
    <p v-if="!poll.slip">{{ t(seesAllBuildings ? FLAT_TEXTS.noVote : FLAT_TEXTS.elsewhere) }}</p>
    <template v-else>
      <p v-if="poll.paper_only">{{ t(TEXTS.paperOnly) }}</p>
      <p v-else>
        <strong>{{ t(SLIPS[poll.slip.state]) }}</strong>
        <template v-if="poll.slip.room !== addressOf(flat)">
          · {{ t(FLAT_TEXTS.home) }}
          <RouterLink :to="linkTo(`roll/${encodeURIComponent(poll.slip.room)}`, community)">
            {{ t(room(poll.slip.address)) }}
          </RouterLink>
        </template>
      </p>
      <SlipActions
        v-if="isChair && !poll.paper_only && poll.state !== 'closed'"
        :community="community"
        :poll="poll"
        :slip="poll.slip"
        @changed="$emit('changed')"
      />
      <p v-else-if="!poll.paper_only && poll.state !== 'closed'" class="soft">{{ t(FLAT_TEXTS.chairOnly) }}</p>
      <SlipRecords
        v-if="poll.slip.deliveries.length > 0"
        :poll="poll.poll"
        :deliveries="poll.slip.deliveries"
        @changed="$emit('changed')"
      />
      <PaperPart
        v-if="poll.papers"
        :poll="poll.poll"
        :number="poll.slip.number"
        :papers="poll.papers"
        @changed="$emit('changed')"
      />
    </template>
  </section>
</template>
