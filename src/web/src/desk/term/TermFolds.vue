<script setup lang="ts">
/** Collapsible sections for the committee's alternates, membership changes, rules and past terms. */
import { History, Scale, UserRoundPlus } from 'lucide';
import { computed } from 'vue';
import { describeAlternate, describeTerm } from '../../base/committee.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import { t } from '../../i18n/index.ts';
import { dayNamed } from '../calendar.ts';
import LawCitation from '../parts/LawCitation.vue';
import { linkTo } from '../link.ts';
import PrintButton from '../parts/PrintButton.vue';
import { findMember, listAlternates, listSittingMembers, type Action, type Term, type TermView } from './term.ts';
import { describeChanges, EVENTS, listNames, RULES, TEXTS } from './words.ts';

const { term } = defineProps<TermView & { earlier: readonly Term[] }>();
defineEmits<{ act: [Action] }>();
const alternates = computed(() => listAlternates(term));
const events = computed(() => [...term.events].reverse());
const RULE_NAMES = ['seat_ends', 'recall', 'after_term'] as const;
</script>

<template>
  <div class="grid halves term-folds">
    <FoldPart
      :title="t(TEXTS.changes)"
      :hint="events[0] && t(describeChanges(events.length, dayNamed(events[0].day)))"
      :icon="History"
    >
      <ul v-if="events.length > 0" class="list">
        <li v-for="event in events" :key="event.id">
          <div class="grow">
            <strong lang="zh-CN">{{ findMember(term, event.member)?.name }}</strong>
            {{ t(EVENTS[event.kind]) }}
            <small>{{ t(dayNamed(event.day)) }}</small>
          </div>
          <RouterLink v-if="event.notice" class="small-button" :to="linkTo(`board/${event.notice}`, community)">
            {{ t(TEXTS.viewNotice) }}
          </RouterLink>
          <button
            v-if="!event.poll && isAllowed('withdraw')"
            type="button"
            class="small-button"
            @click="$emit('act', { kind: 'withdraw', event })"
          >
            {{ t(TEXTS.withdrawEvent) }}
          </button>
        </li>
      </ul>
      <p>
        <RouterLink v-if="term.notice" class="button" :to="linkTo(`board/${term.notice}`, community)">
          {{ t(TEXTS.listNotice) }}
        </RouterLink>
        <PrintButton
          :path="`/api/v1/communities/${community}/terms/${term.id}/hand-over/print`"
          :name="t(TEXTS.printFirstHandOver)"
        />
      </p>
    </FoldPart>
    <FoldPart :title="t(TEXTS.rules)" :icon="Scale">
      <p>{{ t(describeTerm(term)) }}</p>
      <p>{{ t(RULES.vacancy) }}</p>
      <p v-for="name in RULE_NAMES" :key="name">
        {{ t(RULES[name]) }}
        <small><LawCitation :law="outlook[name]" /></small>
      </p>
    </FoldPart>
    <FoldPart
      v-if="alternates.length > 0"
      :title="t(TEXTS.alternateList)"
      :hint="t(listNames(alternates.map(({ name }) => name)))"
      :icon="UserRoundPlus"
    >
      <ul class="list">
        <li v-for="(member, index) in alternates" :key="member.id">
          <div class="grow">
            <strong lang="zh-CN">{{ member.name }}</strong> <small>{{ t(describeAlternate(index + 1)) }}</small>
          </div>
          <template v-if="isAllowed('leave')">
            <button type="button" class="small-button" @click="$emit('act', { kind: 'edit', member })">
              {{ t(TEXTS.editMember) }}
            </button>
            <button type="button" class="small-button" @click="$emit('act', { kind: 'leave', member })">
              {{ t(TEXTS.recordDeparture) }}
            </button>
          </template>
        </li>
      </ul>
    </FoldPart>
    <FoldPart v-if="earlier.length > 0" :title="t(TEXTS.earlierTerms)" :icon="History">
      <p v-for="past in earlier" :key="past.id">
        {{ t(describeTerm(past)) }} · {{ t(listNames(listSittingMembers(past).map(({ name }) => name))) }}
      </p>
    </FoldPart>
  </div>
</template>
