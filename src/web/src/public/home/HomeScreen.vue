<script setup lang="ts">
/** How far the poll is, what the reader can do now, and links to all other parts. */
import { computed, defineAsyncComponent } from 'vue';
import { said } from '../../audit/said.ts';
import HelperPart from '../../base/HelperPart.vue';
import { say } from '../../base/lang.ts';
import { deadline, left, moment } from '../../base/figures.ts';
import LossNote from '../../base/parts/LossNote.vue';
import { linkTo } from '../place.ts';
import { now, type Poll } from '../poll.ts';
import { has, PARTS, period, reached, rollHangs, takesObjections, type Part, type Stop } from '../states.ts';
import { ACTIONS, MEANING, PART_HINTS, PART_NAMES, STATES, W } from '../words.ts';
import { isElsewhere } from '../zone.ts';
import StruckNote from '../parts/StruckNote.vue';
import RoadList from './RoadList.vue';

/** Only an open poll needs it. */
const TurnoutNow = defineAsyncComponent(() => import('../turnout/TurnoutNow.vue'));
/** Only a closed poll needs it. */
const CountNow = defineAsyncComponent(() => import('../count/CountNow.vue'));
const { poll } = defineProps<{ poll: Poll }>();

/** Until when the present state lasts, where that is known. */
const ends = computed(() => {
  switch (poll.state) {
    case 'roll_published':
      return period(poll, 'roll')?.ends;
    case 'candidates_published':
      return period(poll, 'candidates')?.ends;
    case 'announced':
      return poll.meeting?.opens;
    case 'open':
      return poll.meeting?.closes;
    case 'published':
      return period(poll, 'result_comment')?.ends;
    default:
      return undefined;
  }
});

/** What most people come for now, at most two. */
const firsts = computed((): readonly Part[] => {
  const wanted: Readonly<Partial<Record<string, readonly Part[]>>> = {
    roll_published: ['roll', 'claims'],
    nominating: ['nominate', 'items'],
    candidates_published: ['candidates', 'objections'],
    announced: ['items', 'candidates'],
    open: ['items', 'check'],
    closed: ['check', 'turnout'],
    counted: ['check', 'turnout'],
    published: ['result', 'check'],
    final: ['result', 'check'],
    filed: ['result', 'files'],
  };
  return (wanted[poll.state] ?? []).filter((part) => has(poll, part, now.value)).slice(0, 2);
});
const others = computed(() => PARTS.filter((part) => has(poll, part, now.value)));
/** The same, as a sentence. */
const until = computed(() => {
  if (ends.value === undefined) return said('', '');
  const [from, to] = [moment(ends.value), deadline(ends.value)];
  return poll.state === 'announced' ? said(`${from.zh} 开始投票`, `the voting begins ${from.en}`) : said(`到 ${to.zh}`, `until ${to.en}`);
});
const stop = computed(() => poll.state as Stop);
</script>

<template>
  <section v-if="poll.state === 'cancelled'" class="panel bad" aria-labelledby="now">
    <h2 id="now">{{ say(W.cancelled) }}</h2>
    <p>{{ say(W.reason) }}<span lang="zh-CN">{{ poll.cancelled }}</span></p>
  </section>
  <section v-else class="panel now" aria-labelledby="now">
    <h2 id="now"><span class="soft">{{ say(W.now) }}</span> {{ say(STATES[poll.state] ?? poll.state_name) }}</h2>
    <p v-if="ends" class="until">
      <template v-if="Date.parse(ends) > now"><b>{{ say(left(ends, now)) }}</b> · </template>
      {{ say(until) }}<template v-if="isElsewhere">{{ ' ' }}{{ say(W.beijing) }}</template>
    </p>
    <p>{{ say(MEANING[stop]) }}</p>
    <p v-if="poll.state !== 'roll_published' && rollHangs(poll, now) && takesObjections(poll, now) && !reached(poll, 'announced')">{{ say(MEANING.roll_published) }}</p>
    <TurnoutNow v-if="poll.state === 'open'" :poll="poll" />
    <CountNow v-if="poll.state === 'closed'" :poll="poll" />
    <nav v-if="firsts.length > 0" :aria-label="say(W.whatNow)">
      <a v-for="(part, index) in firsts" :key="part" class="button" :class="{ main: index === 0 }" :href="linkTo(part)">{{ say(ACTIONS[part] ?? PART_NAMES[part]) }}</a>
    </nav>
  </section>
  <StruckNote v-if="poll.state !== 'cancelled'" :struck="poll.struck" />
  <LossNote :poll="poll" />
  <p v-if="poll.text" class="text" lang="zh-CN">{{ poll.text }}</p>

  <nav aria-labelledby="parts">
    <h2 id="parts">{{ say(W.more) }}</h2>
    <ul class="ways">
      <li v-for="part in others" :key="part">
        <a :href="linkTo(part)"><b>{{ say(PART_NAMES[part]) }}</b><span class="soft">{{ say(PART_HINTS[part]) }}</span></a>
      </li>
    </ul>
  </nav>

  <RoadList :poll="poll" />
  <HelperPart v-if="!reached(poll, 'final')" :contact="poll.contact" />
  <p class="panel">{{ say(W.help) }}</p>
</template>
