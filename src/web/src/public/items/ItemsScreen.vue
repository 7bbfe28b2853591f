<script setup lang="ts">
/** What is asked, what decides it, and by which rules, each with its source. */
import { FileText, Info, Scale } from 'lucide';
import { computed } from 'vue';
import { listAnnexes } from '../../base/annex.ts';
import { json } from '../../base/api.ts';
import { choiceRuleSaid } from '../../base/choice.ts';
import { CONVENERS } from '../../base/conveners.ts';
import { extentSaid } from '../../base/extent.ts';
import { sourceSaid } from '../../base/known-rules.ts';
import { langOf, say } from '../../base/lang.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { hasShares } from '../../base/money.ts';
import AnnexList from '../../base/parts/AnnexList.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import CostCard from '../../base/parts/CostCard.vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import OfferTable from '../../base/parts/OfferTable.vue';
import RelayedTag from '../../base/parts/RelayedTag.vue';
import { hasSms } from '../../base/service.ts';
import { linkTo } from '../place.ts';
import { now, path, type Poll } from '../poll.ts';
import { elects, has, reached } from '../states.ts';
import { ACTIONS, PART_NAMES } from '../words.ts';
import AnnexCheck from './AnnexCheck.vue';
import './items.css';
import SharesPart from './SharesPart.vue';
import { valueSaid } from './value.ts';
import { alternatesSaid, ELECTION_KEYS, KEYS, participationWithin, seatsSaid, SUBJECTS, upToSeats, W } from './words.ts';
import CodeFold from '../parts/CodeFold.vue';

const { poll } = defineProps<{ poll: Poll }>();
const rules = ask(() => json<Schema<'PollRules'>>(path('rules')));
/** What nobody found a text for says so in the page's words; a source is cited as it stands. */
const isAssumed = ({ basis, source }: Schema<'Rule'>): boolean => basis === 'A' && source.startsWith('assumed');
/** The rules say what is permitted, which can be more than this poll offers. */
function describeRule({ key, value }: Schema<'Rule'>): ReturnType<typeof valueSaid> {
  if (key === 'channel' && poll.paper_only) return W.paperOnly;
  return valueSaid(key, Array.isArray(value) && !hasSms() ? value.filter((item) => item !== 'sms') : value);
}
const PHONE_VOTING_KEYS: readonly string[] = ['conflict', 'revote', 'identity_level'];
const applies = ({ key }: Schema<'Rule'>): boolean =>
  (elects(poll) || !ELECTION_KEYS.includes(key)) && !(poll.paper_only && PHONE_VOTING_KEYS.includes(key));
/** Shares are public from the announcement until the result is final. */
const showsShares = computed(() => reached(poll, 'announced') && !reached(poll, 'final') && poll.items.some(hasShares));
const annexes = computed(() => listAnnexes(poll));
const access = computed(() => ({ poll: poll.id, pending: !poll.meeting, erased: poll.record_access === 'erased' }));
</script>

<template>
  <p v-if="!poll.meeting" class="note warn"><AppIcon :icon="Info" /><span class="grow">{{ say(W.notFixed) }}</span></p>

  <section v-for="(item, index) in poll.items" :key="index" class="card item" :aria-labelledby="`item-${index}`">
    <h2 :id="`item-${index}`"><span class="ordinal">{{ index + 1 }}</span><span lang="zh-CN">{{ item.title }}</span></h2>
    <template v-if="item.type === 'committee'">
      <p><span class="tag good">{{ say(seatsSaid(item.seats)) }}</span> <span v-if="item.alternates > 0" class="tag">{{ say(alternatesSaid(item.alternates)) }}</span></p>
      <p>{{ say(item.vote === 'each' ? W.each : upToSeats(item.seats)) }}</p>
      <p class="small soft">{{ say(W.electLaw) }}</p>
      <p v-if="item.scope === 'whole'" class="small">{{ say(W.tooFew) }}</p>
      <a v-if="poll.candidates" class="button" :href="linkTo('candidates')">{{ say(W.candidates) }}</a>
    </template>
    <template v-else>
      <p><span class="tag">{{ say(SUBJECTS[item.subject] ?? { zh: item.subject, en: item.subject }) }}</span></p>
      <template v-if="item.type === 'choice'">
        <OfferTable :columns="item.columns" :offers="item.offers">
          <template #annexes="{ offer }"><AnnexList v-bind="access" :annexes="offer.annexes" /></template>
        </OfferTable>
        <p>{{ say(W.oneOf) }}</p>
        <p class="small soft">{{ say(choiceRuleSaid(item.majority, poll.follows !== undefined)) }}</p>
      </template>
      <template v-else>
        <CostCard v-if="item.amount" :subject="item.subject" :amount="item.amount" />
        <p class="small soft">{{ say(item.majority === 'special' ? W.special : W.ordinary) }}</p>
      </template>
      <AnnexList v-bind="access" :annexes="item.annexes" />
    </template>
    <FoldPart v-if="item.text" :title="say(W.fullText)" :icon="FileText"><p class="text" lang="zh-CN">{{ item.text }}</p></FoldPart>
  </section>

  <SharesPart v-if="showsShares" :community="poll.community" :source="path('shares')" />
  <section v-if="poll.annexes" class="card" aria-labelledby="annexes">
    <h2 id="annexes">{{ say(W.annexes) }}</h2>
    <AnnexList v-bind="access" :annexes="poll.annexes" />
  </section>
  <AnnexCheck v-if="poll.meeting && annexes.length > 0" :annexes="annexes" />

  <section class="card" aria-labelledby="rules">
    <h2 id="rules">{{ say(W.rules) }}</h2>
    <p>{{ say(W.convener) }}{{ say(CONVENERS[poll.convener]) }} <RelayedTag :by="poll.relayed_by" /></p>
    <p>{{ say(poll.extent ? participationWithin(extentSaid(poll.extent)) : W.participationLaw) }}</p>
    <p v-if="poll.meeting" class="small soft">{{ say(W.fixed) }}</p>
  </section>
  <AskedPart v-slot="{ value }" :asked="rules">
    <FoldPart :title="say(W.all)" :icon="Scale">
      <p>{{ say(W.set) }}：<span lang="zh-CN">{{ poll.rules.name }}</span></p>
      <dl class="rules">
        <template v-for="rule in value.rules.filter(applies)" :key="rule.key">
          <dt>{{ say(KEYS[rule.key] ?? { zh: rule.key, en: rule.key }) }}</dt>
          <dd>
            <b>{{ say(describeRule(rule)) }}</b>
            <span v-if="isAssumed(rule)" class="small soft">{{ say(W.assumed) }}</span>
            <span v-else class="small soft">{{ say(W.source) }}<span :lang="langOf(sourceSaid(rule))">{{ say(sourceSaid(rule)) }}</span></span>
          </dd>
        </template>
      </dl>
    </FoldPart>
  </AskedPart>
  <CodeFold v-if="poll.meeting" :name="W.digest" :code="poll.meeting.package" />
  <div v-if="has(poll, 'vote', now)" class="foot"><a class="button main" :href="linkTo('vote')">{{ say(ACTIONS.vote ?? PART_NAMES.vote) }}</a></div>
</template>
