<script setup lang="ts">
/** The first screen: where the poll stands, what the reader can do now, and lines to all other parts. */
import { Ellipsis, Info, Milestone } from 'lucide';
import { computed, defineAsyncComponent, watch } from 'vue';
import { ask } from '../../base/asked.ts';
import { CONVENERS } from '../../base/conveners.ts';
import { extentSaid } from '../../base/extent.ts';
import HelperPart from '../../base/HelperPart.vue';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import LossNote from '../../base/parts/LossNote.vue';
import PartLinks from '../parts/PartLinks.vue';
import { linkTo } from '../place.ts';
import { now, type Poll } from '../poll.ts';
import { isUndecided, period, reached, rollHangs, type Stop } from '../states.ts';
import { isWide } from '../wide.ts';
import { ACTIONS, LAPSED, MEANING, ON_PAPER, PART_NAMES, slipsWithin, UNDECIDED, W } from '../words.ts';
import ComingCards from './ComingCards.vue';
import CoverPart from './CoverPart.vue';
import { offersOf } from './offers.ts';
import RoadList from './RoadList.vue';

/** Only a closed poll needs it. */
const CountNow = defineAsyncComponent(() => import('../count/CountNow.vue'));
const TurnoutNow = defineAsyncComponent(() => import('../turnout/TurnoutNow.vue'));
const RoundLinks = defineAsyncComponent(() => import('../parts/RoundLinks.vue'));
const loadResultCards = (): Promise<typeof import('./ResultCards.vue')> => import('./ResultCards.vue');
const ResultCards = defineAsyncComponent(loadResultCards);
const OtherPolls = defineAsyncComponent(() => import('../../base/parts/OtherPolls.vue'));
const RegisterCard = defineAsyncComponent(() => import('./RegisterCard.vue'));
const RegistrationsNote = defineAsyncComponent(() => import('./RegistrationsNote.vue'));
const ChangedPhonesNote = defineAsyncComponent(() => import('./ChangedPhonesNote.vue'));
const RelayNote = defineAsyncComponent(() => import('../parts/RelayNote.vue'));
const StruckNote = defineAsyncComponent(() => import('../parts/StruckNote.vue'));
const { poll } = defineProps<{ poll: Poll }>();

const result = ask(async () => {
  if (!reached(poll, 'published')) return undefined;
  const [{ loadSummary }] = await Promise.all([import('./summary.ts'), loadResultCards()]);
  return loadSummary(poll);
});
// The poll is read again each minute; so is this.
watch(() => poll, () => void result.again());

const offers = computed(() => offersOf(poll, now.value));
const meaning = computed(() => {
  if (isUndecided(poll)) return UNDECIDED;
  if (poll.state === 'roll_published' && !rollHangs(poll, now.value) && !period(poll, 'roll')?.lacks_photos) return W.rollIsOver;
  if (poll.paper_only && ['announced', 'open'].includes(poll.state)) return ON_PAPER[poll.ballot ?? 'secret'];
  return poll.extent && poll.state === 'announced' ? slipsWithin(extentSaid(poll.extent)) : MEANING[poll.state as Stop];
});
const isCancelled = computed(() => poll.state === 'cancelled');
const rollStillHangs = computed(() => poll.state !== 'roll_published' && rollHangs(poll, now.value) && !reached(poll, 'announced'));
</script>

<template>
  <CoverPart :poll="poll" :summary="result.value" />

  <div class="news">
    <LossNote :poll="poll" />
    <RelayNote v-if="poll.relayed_by" :by="poll.relayed_by" :convener="CONVENERS[poll.convener]" />
    <section v-if="isCancelled" class="panel bad" aria-labelledby="cancelled">
      <h2 id="cancelled">{{ say(W.cancelled) }}</h2>
      <p>{{ say(W.reason) }}<span lang="zh-CN">{{ poll.cancelled }}</span></p>
    </section>
    <AskedPart v-else-if="reached(poll, 'published')" :asked="result">
      <RoundLinks v-if="poll.repeated_by" :poll="poll" />
      <p v-else-if="isUndecided(poll) && !poll.run_off" class="card">{{ say(W.mayBeRepeated) }}</p>
      <ResultCards v-if="result.value" :summary="result.value" />
    </AskedPart>
    <template v-else>
      <RegisterCard v-if="poll.identity_checks !== undefined && !poll.never_began && !reached(poll, 'closed')" :community="poll.community" />
      <div v-if="poll.state !== 'open'" class="card">
        <p>{{ say(poll.never_began ? LAPSED : meaning) }}</p>
        <p v-if="rollStillHangs">{{ say(W.rollStillHangs) }}</p>
      </div>
      <div v-if="reached(poll, 'open')" class="card so-far"><TurnoutNow :poll="poll" :level="2" /></div>
      <ComingCards v-else-if="!poll.never_began" :poll="poll" />
      <section v-if="poll.state === 'closed'" class="card" aria-labelledby="counting">
        <h2 id="counting">{{ say(W.counting) }}</h2>
        <CountNow :poll="poll" />
      </section>
    </template>
    <RoundLinks v-if="!poll.repeated_by && (poll.run_off || poll.follows)" :poll="poll" />
    <StruckNote v-if="poll.struck.length > 0 && !isCancelled" :struck="poll.struck" />
    <RegistrationsNote v-if="!isCancelled" :poll="poll" />
    <ChangedPhonesNote v-if="poll.changed_phones && !poll.paper_only && !isCancelled" :voters="poll.changed_phones" />
    <OtherPolls :community="poll.community" :poll="poll.id" />
    <section v-if="isWide && !isCancelled" class="card" aria-labelledby="road">
      <h2 id="road">{{ say(W.road) }}</h2>
      <RoadList :poll="poll" />
    </section>
  </div>

  <div class="ways">
    <nav :aria-label="say(W.parts)">
      <div class="card lines"><PartLinks :poll="poll" :parts="isWide ? [...offers.lines, ...offers.folded] : offers.lines" /></div>
      <FoldPart v-if="!isWide && offers.folded.length > 0" :title="say(W.more)" :icon="Ellipsis"><PartLinks :poll="poll" :parts="offers.folded" /></FoldPart>
    </nav>
    <FoldPart v-if="!isWide && !isCancelled" :title="say(W.road)" :icon="Milestone"><RoadList :poll="poll" /></FoldPart>
    <FoldPart v-if="poll.text || result.value" :title="say(W.about)" :icon="Info">
      <p lang="zh-CN"><b>{{ poll.title }}</b></p>
      <p v-if="poll.text" class="text" lang="zh-CN">{{ poll.text }}</p>
      <p v-if="result.value">{{ say(meaning) }}</p>
    </FoldPart>
    <HelperPart :poll="poll" />
    <p v-if="!isCancelled && !poll.paper_only && !poll.never_began && !reached(poll, 'closed')" class="small soft">{{ say(W.help) }}</p>
  </div>

  <nav v-if="offers.buttons.length > 0" class="foot" :class="{ two: offers.buttons.length > 1 }" :aria-label="say(W.whatNow)">
    <a v-for="(part, index) in offers.buttons" :key="part" class="button" :class="{ main: index === offers.buttons.length - 1 }" :href="linkTo(part)">
      {{ say(ACTIONS[part] ?? PART_NAMES[part]) }}
    </a>
  </nav>
</template>
