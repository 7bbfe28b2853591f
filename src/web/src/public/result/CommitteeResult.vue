<script setup lang="ts">
/** Who is elected and by how much: the candidates by rank, each with both majorities drawn. */
import { Check } from 'lucide';
import { computed, ref } from 'vue';
import type { Schema } from '../../base/asked.ts';
import { people } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import { findStrikeCause } from '../../base/struck.ts';
import { measureArea } from './area.ts';
import AreaVotes from './AreaVotes.vue';
import { overHalf } from './majority.ts';
import OutcomeTag from './OutcomeTag.vue';
import RangeLegend from './RangeLegend.vue';
import { findAreaInfluence, hasSeat, rankCandidates, type Ranked, type Standing } from './ranking.ts';
import type { Committee, ResultPoll } from './shape.ts';
import { outcomeOf } from './verdict.ts';
import { areaNeeded, otherCandidates, peopleNeeded, seatsOf, STANDINGS, W } from './words.ts';

const { item, number, poll, lot, isPartial } = defineProps<{ item: Committee; number: number; poll: ResultPoll; lot: Schema<'TieLot'> | null; isOnHold: boolean; isPartial: boolean; isPublic: boolean }>();
const outcome = computed(() => ({ ...outcomeOf(item, lot), isPartial }));
const whole = computed(() => item.readings.by_rule.took_part);
const ranked = computed(() => rankCandidates(item, poll.struck.map(({ candidate }) => candidate), lot));
const areaInfluence = computed(() => findAreaInfluence(ranked.value));
const seated = computed(() => ranked.value.filter(hasSeat).length);

const TAGS: Partial<Record<Standing, string>> = { elected: 'tag solid', drawn: 'tag solid', alternate: 'tag good', tied: 'tag warn', tiedAlternate: 'tag warn', struck: 'small' };
/** On a phone, those who got nothing are folded away. */
const isRest = ({ standing }: Ranked): boolean => seated.value > 0 && !TAGS[standing];
const rest = computed(() => ranked.value.filter(isRest).length);
const showsAll = ref(false);
/** Photos are taken down after the term, but the desk's poll still names them. */
const hasPhotos = ref(true);

function photoOf(position: number): string | undefined {
  const election = poll.items[number - 1];
  const photo = election?.type === 'committee' ? election.candidates[position]?.photo : undefined;
  return photo && `/api/v1/public/polls/${poll.id}/candidates/photos/${photo}`;
}
</script>

<template>
  <section class="card election" :class="{ folded: !showsAll }">
    <header>
      <h2>{{ number }}. <span lang="zh-CN">{{ item.title }}</span></h2>
      <p>{{ say(seatsOf(item.options.length, item.seats)) }}</p>
      <OutcomeTag v-if="outcome.verdict !== 'complete'" :outcome="outcome" />
    </header>
    <p class="ranking-head soft small">
      <span>{{ say(W.rank) }}</span>
      <span>{{ say(peopleNeeded(overHalf(whole.people))) }}</span>
      <span>{{ say(areaNeeded(whole.area)) }}</span>
      <span class="standing">{{ say(W.outcome) }}</span>
    </p>
    <ol class="ranking">
      <li v-for="(row, index) in ranked" :key="row.position" :class="{ cut: index > 0 && index === seated, rest: isRest(row) }">
        <div class="row">
          <span class="rank soft">{{ row.rank ?? '–' }}</span>
          <img v-if="hasPhotos && photoOf(row.position)" class="face" :src="photoOf(row.position)" alt="" @error="hasPhotos = false" />
          <span v-else class="face" aria-hidden="true" lang="zh-CN">{{ [...row.name][0] }}</span>
          <component :is="hasSeat(row) ? 'b' : 'span'" class="grow" lang="zh-CN">{{ row.name }}</component>
        </div>
        <div class="votes">
          <ShareMeter :part="row.votes.people" :whole="whole.people" :needed="whole.people / 2" :pale="!hasSeat(row)" />
          <span>{{ say(people(row.votes.people)) }}</span>
        </div>
        <AreaVotes :vote="measureArea(item, row.position)" :pale="!hasSeat(row)" />
        <div class="standing">
          <span v-if="isOnHold && hasSeat(row)" class="tag warn">{{ say(W.provisional) }}</span>
          <span v-else :class="TAGS[row.standing] ?? 'soft small'"><AppIcon v-if="row.standing === 'elected'" :icon="Check" />{{ say(findStrikeCause(poll.struck, row.position) ?? STANDINGS[row.standing]) }}</span>
        </div>
      </li>
    </ol>
    <button v-if="rest > 0" type="button" class="quiet show-rest" :aria-expanded="showsAll" @click="showsAll = !showsAll">{{ say(showsAll ? W.fewer : otherCandidates(rest)) }}</button>
    <template v-if="isPublic">
      <p v-if="areaInfluence" class="soft small">{{ say(W[areaInfluence]) }}</p>
      <RangeLegend />
    </template>
  </section>
</template>
