<script setup lang="ts">
/** Whose ballot this is, and how it counts. */
import { computed, ref } from 'vue';
import HelperPart from '../../base/HelperPart.vue';
import { extentSaid } from '../../base/extent.ts';
import { area, day, people, short } from '../../base/figures.ts';
import { lang, say } from '../../base/lang.ts';
import { titleOf } from '../../base/poll-title.ts';
import { endSaid, placeSaid, timeSaid } from '../format.ts';
import LossNote from '../../base/parts/LossNote.vue';
import { clearChoices } from '../choosing.ts';
import { NewOwnerLink } from '../later.ts';
import { startBallot, state } from '../voting.ts';
import { W } from '../words.ts';
import OtherPhoneNote from './OtherPhoneNote.vue';
import RestorePart from './RestorePart.vue';
import TitleLine from './TitleLine.vue';
import TrackerPart from './TrackerPart.vue';

const voter = computed(() => state.session?.voter);
const ends = computed(() => state.poll?.meeting?.closes);
const approvers = computed(() => [...new Set(state.approval?.checks.map(({ witness }) => witness))].join(lang.value === 'zh' ? '、' : ', '));
const approvedAt = computed(() => state.approval?.checks[0]?.checked_at);
const counts = computed(() => state.session?.counts);
const rule = computed(() => W.final[(state.session?.revote ?? 'no') as keyof typeof W.final] ?? W.final.no);
/** The developer can have hundreds. */
const LISTED = 6;
const units = computed(() => {
  const all = voter.value?.other_addresses?.map(placeSaid) ?? [];
  return all.length > LISTED ? [...all.slice(0, LISTED), `… (${all.length})`] : all;
});
const other = ref(false);
/** Its menu offers to forward every page. */
const isWeChat = /MicroMessenger/.test(navigator.userAgent);
</script>

<template>
  <div class="cover">
    <p><span class="tag lamp">{{ say(W.isOpen) }}</span><span v-if="ends" class="time">{{ say(W.ends(endSaid(ends))) }}</span></p>
    <p><b lang="zh-CN">{{ state.poll && titleOf(state.poll) }}</b> {{ say(W.itemCount(state.asks.length)) }}</p>
  </div>
  <div class="row">
    <TitleLine class="grow" :aria-describedby="state.resumed ? 'resumed' : counts && 'counts'">{{ say(W.whose) }}</TitleLine>
    <button type="button" class="quiet" @click="state.aside = 'leaving'">{{ say(W.leave) }}</button>
  </div>
  <div class="ticket">
    <div>
      <p v-if="voter" class="home last">{{ placeSaid(voter) }}</p>
      <div class="row small">
        <span class="grow" lang="zh-CN">{{ state.approval?.name || voter?.name }}</span>
        <button type="button" class="quiet" :aria-expanded="other" @click="other = !other">{{ say(W.notMine) }}</button>
      </div>
      <p v-if="units.length > 0" class="small">{{ say(W.otherUnits) }}<span v-for="unit in units" :key="unit" class="unit">{{ unit }}</span></p>
    </div>
    <dl>
      <template v-if="voter"><dt>{{ say(W.weight) }}</dt><dd>{{ say(people(1)) }} · {{ say(area(voter.area)) }}</dd></template>
      <template v-if="state.poll?.extent"><dt>{{ say(W.extent) }}</dt><dd>{{ say(extentSaid(state.poll.extent)) }}</dd></template>
      <template v-if="approvedAt">
        <dt>{{ say(W.approvers) }}</dt><dd lang="zh-CN">{{ approvers }}</dd>
        <dt>{{ say(W.approvedOn) }}</dt><dd>{{ say(short(day(approvedAt))) }}</dd>
      </template>
    </dl>
  </div>
  <template v-if="other">
    <p class="panel warn" role="status">{{ say(W.notMineHint) }}</p>
    <NewOwnerLink v-if="state.poll" :poll="state.poll" />
    <HelperPart :poll="state.poll" />
  </template>
  <p v-if="state.session?.is_owner_change_pending" class="panel warn">{{ say(W.changePending) }}</p>
  <p v-if="state.session?.paper_requested" class="panel good small">{{ say(W.paperRequested) }}</p>
  <p v-for="note in state.session?.ballot_notes" :key="note.en" class="panel warn">{{ say(note) }}</p>
  <LossNote v-if="state.poll && !counts" :poll="state.poll" />
  <div v-if="counts" class="panel warn">
    <p id="counts">{{ say(counts.on_paper ? W.countsOnPaper : W.countsAlready) }}<span class="time">{{ timeSaid(Date.parse(counts.at)) }}</span></p>
    <TrackerPart :tracker="counts.tracker" />
    <p>{{ say(rule) }}</p>
  </div>
  <p v-if="state.resumed" id="resumed">{{ say(W.resumed) }}</p>
  <div class="foot" :class="{ pair: counts }">
    <button v-if="counts" type="button" class="button danger" @click="state.aside = 'denial'">{{ say(W.denial) }}</button>
    <button type="button" class="button main" @click="startBallot">{{ say(state.resumed ? W.goOn : W.begin) }}</button>
  </div>
  <button v-if="state.resumed" type="button" class="button" @click="clearChoices">{{ say(W.clear) }}</button>
  <RestorePart />
  <OtherPhoneNote />
  <p v-if="state.poll?.participation_visible" class="soft small last">{{ say(W.whoSees) }}</p>
  <p v-if="state.poll" class="centre last"><a class="quiet" :href="`/p/${state.poll.id}`">{{ say(W.readFirst) }}</a></p>
  <p v-if="isWeChat" class="soft small">{{ say(W.forwardNot) }}</p>
</template>
