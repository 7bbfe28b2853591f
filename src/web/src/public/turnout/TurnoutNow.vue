<script setup lang="ts">
/** How many took part so far. */
import { watch } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { json } from '../../base/api.ts';
import { say } from '../../base/lang.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { people } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ShareBars from '../parts/ShareBars.vue';
import { path, type Poll } from '../poll.ts';
import { listPublicSides } from './quorum.ts';

const { poll, level = 3, detailed = false } = defineProps<{ poll: Poll; /** Of its heading. */ level?: 2 | 3; /** With all figures. */ detailed?: boolean }>();
const asked = ask(() => json<Schema<'PollTurnout'>>(path('turnout')));
// The poll is read again each minute; so is this.
watch(() => poll, () => void asked.again());
const voted = (voters: number): Said => said(`已有 ${people(voters).zh}投票`, `${people(voters).en} voted`);
const MARK = said('都到三分之二（竖线）才有效', 'The poll is valid once both bars reach the two-thirds mark');
const UNKNOWN = said('有多少人投票，开箱以后才知道', 'Turnout is unknown until the boxes are opened');
const withoutBoxes = (voters: number): Said => said(`不算票箱，已登记 ${people(voters).zh}。`, `Recorded without the boxes: ${people(voters).en}.`);
const BOXES_LEFT_OUT = said('票箱里的票还没有算进来。', 'Votes in the ballot boxes are not included yet.');
const ROUNDED = said('投票期间，面积每满 5% 才更新，免得看出哪一户刚投了票。', 'During voting, the area moves in steps of 5%, so that it does not show which flat has just voted.');
const NOT_SHOWN = said('按规则，投票期间不公布参加人数。', 'The rules hide turnout during voting.');
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="asked">
    <template v-if="value.turnout && value.coverage === 'unknown'">
      <component :is="`h${level}`">{{ say(UNKNOWN) }}</component>
      <p>{{ say(withoutBoxes(value.turnout.took_part.people)) }}</p>
    </template>
    <template v-else-if="value.turnout">
      <component :is="`h${level}`">{{ say(voted(value.turnout.took_part.people)) }}</component>
      <ShareBars :sides="listPublicSides(value.turnout, value)" :brief="!detailed" />
      <p class="soft small">{{ say(MARK) }}</p>
      <p v-if="detailed && value.area_is_rounded" class="soft small">{{ say(ROUNDED) }}</p>
      <p v-if="value.coverage" class="soft small">{{ say(BOXES_LEFT_OUT) }}</p>
    </template>
    <p v-else>{{ say(NOT_SHOWN) }}</p>
  </AskedPart>
</template>
