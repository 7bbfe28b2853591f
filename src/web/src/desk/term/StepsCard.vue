<script setup lang="ts">
/** What the law asks next, each with its day, its source and the button that does it. */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import { linkTo } from '../link.ts';
import { linkToFlat } from '../roll/flats.ts';
import { byDay } from '../today/duties.ts';
import type { Sale } from './sales.ts';
import { listSteps } from './steps.ts';
import type { Action, Outlook, Term } from './term.ts';
import { T } from './words.ts';

const { term, outlook, sales, may } = defineProps<{
  community: string;
  term: Term;
  outlook: Outlook;
  sales: readonly Sale[];
  may: (kind: Action['kind']) => boolean;
}>();
defineEmits<{ act: [Action] }>();
const steps = computed(() => listSteps(term, outlook, sales).map((step) => ({ ...step, buttons: step.buttons.filter(([, { kind }]) => may(kind)) })));
</script>

<template>
  <section class="card">
    <h2>{{ say(T.next) }}</h2>
    <ul v-if="steps.length > 0" class="list term-steps">
      <li v-for="({ title, hint, duty, citation, buttons, poll, flat, byThen }, index) in steps" :key="index">
        <div class="grow">
          <strong>{{ say(title) }}</strong>{{ ' ' }}
          <span v-if="duty" class="tag" :class="{ bad: duty.due < outlook.today }">
            {{ say(byDay(duty.due)) }}<template v-if="duty.due < outlook.today"> · {{ say(T.overdue) }}</template>
          </span>
          <p>{{ say(hint) }}</p>
          <p v-if="byThen">{{ say(byThen) }}</p>
          <p v-if="citation">{{ duty && say(T.period) }}<span lang="zh-CN">{{ citation.source }}</span></p>
        </div>
        <div class="term-buttons">
          <button v-for="([name, action], at) in buttons" :key="at" type="button" class="button" :class="{ main: index + at === 0 }" @click="$emit('act', action)">{{ say(name) }}</button>
          <RouterLink v-if="flat" class="button" :class="{ main: index === 0 }" :to="linkToFlat(community, flat)">{{ say(T.toRoll) }}</RouterLink>
          <RouterLink v-if="poll" class="button" :to="linkTo(poll === outlook.tied_poll ? 'result' : '', community, poll)">{{ say(T.openPoll) }}</RouterLink>
        </div>
      </li>
    </ul>
    <p v-else class="soft">{{ say(T.nothing) }}</p>
  </section>
</template>
