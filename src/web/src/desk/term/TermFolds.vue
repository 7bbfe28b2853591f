<script setup lang="ts">
/** Collapsible sections for the committee's alternates, membership changes, rules and past terms. */
import { History, Scale, UserRoundPlus } from 'lucide';
import { computed } from 'vue';
import { describeAlternate, describeTerm } from '../../base/committee.ts';
import { say } from '../../base/lang.ts';
import FoldPart from '../../base/parts/FoldPart.vue';
import PrintButton from '../board/PrintButton.vue';
import { dayNamed } from '../calendar.ts';
import { citeLaw } from '../law.ts';
import { linkTo } from '../link.ts';
import {
  findMember,
  listAlternates,
  listSittingMembers,
  type Action,
  type IsAllowed,
  type Outlook,
  type Term,
} from './term.ts';
import { describeChanges, EVENTS, listNames, RULES, T } from './words.ts';

const { term } = defineProps<{
  community: string;
  term: Term;
  outlook: Outlook;
  earlier: readonly Term[];
  isAllowed: IsAllowed;
}>();
defineEmits<{ act: [Action] }>();
const alternates = computed(() => listAlternates(term));
const events = computed(() => [...term.events].reverse());
const RULE_NAMES = ['seat_ends', 'recall', 'after_term'] as const;
</script>

<template>
  <div class="grid halves term-folds">
    <FoldPart
      :title="say(T.changes)"
      :hint="events[0] && say(describeChanges(events.length, dayNamed(events[0].day)))"
      :icon="History"
    >
      <ul v-if="events.length > 0" class="list">
        <li v-for="event in events" :key="event.id">
          <div class="grow">
            <strong lang="zh-CN">{{ findMember(term, event.member)?.name }}</strong> {{ say(EVENTS[event.kind]) }}
            <small>{{ say(dayNamed(event.day)) }}</small>
          </div>
          <RouterLink v-if="event.notice" class="small-button" :to="linkTo(`board/${event.notice}`, community)">{{
            say(T.viewNotice)
          }}</RouterLink>
          <button
            v-if="!event.poll && isAllowed('withdraw')"
            type="button"
            class="small-button"
            @click="$emit('act', { kind: 'withdraw', event })"
            >{{
              say(T.withdrawEvent)
            }}</button
          >
        </li>
      </ul>
      <p>
        <RouterLink v-if="term.notice" class="button" :to="linkTo(`board/${term.notice}`, community)">{{
          say(T.listNotice)
        }}</RouterLink>
        <PrintButton
          :path="`/api/v1/communities/${community}/terms/${term.id}/hand-over/print`"
          :name="say(T.printFirstHandOver)"
        />
      </p>
    </FoldPart>
    <FoldPart :title="say(T.rules)" :icon="Scale">
      <p>{{ say(describeTerm(term)) }}</p>
      <p>{{ say(RULES.vacancy) }}</p>
      <p v-for="name in RULE_NAMES" :key="name"
        >{{ say(RULES[name]) }} <small>{{ say(citeLaw(outlook[name])) }}</small></p
      >
    </FoldPart>
    <FoldPart
      v-if="alternates.length > 0"
      :title="say(T.alternateList)"
      :hint="say(listNames(alternates.map(({ name }) => name)))"
      :icon="UserRoundPlus"
    >
      <ul class="list">
        <li v-for="(member, index) in alternates" :key="member.id">
          <div class="grow"
            ><strong lang="zh-CN">{{ member.name }}</strong> <small>{{ say(describeAlternate(index + 1)) }}</small></div
          >
          <template v-if="isAllowed('leave')">
            <button type="button" class="small-button" @click="$emit('act', { kind: 'edit', member })">{{
              say(T.editMember)
            }}</button>
            <button type="button" class="small-button" @click="$emit('act', { kind: 'leave', member })">{{
              say(T.recordDeparture)
            }}</button>
          </template>
        </li>
      </ul>
    </FoldPart>
    <FoldPart v-if="earlier.length > 0" :title="say(T.earlierTerms)" :icon="History">
      <p v-for="past in earlier" :key="past.id"
        >{{ say(describeTerm(past)) }} · {{ say(listNames(listSittingMembers(past).map(({ name }) => name))) }}</p
      >
    </FoldPart>
  </div>
</template>
