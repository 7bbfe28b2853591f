<script setup lang="ts">
/** Lists the committee's next legal duties, each with its due date, its legal source and its action buttons. */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import { linkTo } from '../link.ts';
import { linkToFlat } from '../roll/flats.ts';
import { byDay } from '../today/duties.ts';
import type { Sale } from './sales.ts';
import { listSteps } from './steps.ts';
import type { Action, Outlook, Term } from './term.ts';
import { T } from './words.ts';

const { term, outlook, sales, isAllowed } = defineProps<{
  community: string;
  term: Term;
  outlook: Outlook;
  sales: readonly Sale[];
  isAllowed: (kind: Action['kind']) => boolean;
}>();
defineEmits<{ act: [Action] }>();
const steps = computed(() => listSteps(term, outlook, sales).map((step) => ({ ...step, buttons: step.buttons.filter(([, { kind }]) => isAllowed(kind)) })));
</script>

<template>
  <section class="card">
    <h2>{{ say(T.nextSteps) }}</h2>
    <ul v-if="steps.length > 0" class="list term-steps">
      <li v-for="({ title, hint, duty, citation, buttons, poll, flat, deadlineNote }, index) in steps" :key="index">
        <div class="grow">
          <strong>{{ say(title) }}</strong>{{ ' ' }}
          <span v-if="duty" class="tag" :class="{ bad: duty.due < outlook.today }">
            {{ say(byDay(duty.due)) }}<template v-if="duty.due < outlook.today"> · {{ say(T.overdue) }}</template>
          </span>
          <p>{{ say(hint) }}</p>
          <p v-if="deadlineNote">{{ say(deadlineNote) }}</p>
          <p v-if="citation">{{ duty && say(T.period) }}<span lang="zh-CN">{{ citation.source }}</span></p>
        </div>
        <div class="term-buttons">
          <button
            v-for="([ name, action ], buttonIndex) in buttons"
            :key="buttonIndex"
            type="button"
            class="button"
            :class="{ main: index + buttonIndex === 0 }"
            @click="$emit('act', action)"
            >{{
              say(name)
            }}</button
          >
          <RouterLink v-if="flat" class="button" :class="{ main: index === 0 }" :to="linkToFlat(community, flat)">{{ say(T.toRoll) }}</RouterLink>
          <RouterLink v-if="poll" class="button" :to="linkTo(poll === outlook.tied_poll ? 'result' : '', community, poll)">{{ say(T.openPoll) }}</RouterLink>
        </div>
      </li>
    </ul>
    <p v-else class="soft">{{ say(T.nothingToDo) }}</p>
  </section>
</template>
