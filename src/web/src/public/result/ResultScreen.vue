<script setup lang="ts">
/** The result for owners, with the ways to object to it and to check it. */
import { ChevronRight, Download, MessageSquareText, ShieldCheck, Users } from 'lucide';
import { json } from '../../base/api.ts';
import { ask, orNone, type Schema } from '../../base/asked.ts';
import { day, deadline, short } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import GoRow from '../../base/parts/GoRow.vue';
import { W as LIST } from '../participants/words.ts';
import RoundLinks from '../parts/RoundLinks.vue';
import { linkTo, pollId } from '../place.ts';
import { address, now, path, type Poll } from '../poll.ts';
import { has, takesObjections } from '../states.ts';
import { describeRegistrations } from './id-methods.ts';
import { tiedElection } from './lot.ts';
import ResultView from './ResultView.vue';
import type { Result } from './shape.ts';
import TieLotView from './TieLotView.vue';
import { objectUntil, unanswered, W } from './words.ts';

const { poll } = defineProps<{ poll: Poll }>();
const asked = ask(async () => {
  const [result, registrations] = await Promise.all([
    json<Result>(path('result'), { fresh: true }),
    poll.paper_only ? undefined : json<Schema<'RegistrationCounts'>>(path('registrations')).then(describeRegistrations),
  ]);
  const tied = tiedElection(result);
  // There is no lot where the rules have the owners vote again, and before it is announced.
  return { result, registrations, tied, lot: tied ? await orNone(json<Schema<'TieLot'>>(path('tie-lot'))) : null };
});
</script>

<template>
  <AskedPart v-slot="{ value: { result, registrations, tied, lot } }" :asked="asked">
    <ResultView :result="result" :poll="poll" :lot="lot">
      <template #urgent>
        <p v-if="result.objections_unanswered > 0" class="panel warn"><a :href="linkTo('objections')">{{ say(unanswered(result.objections_unanswered)) }}</a></p>
      </template>
      <template #registrations><p v-if="registrations" class="soft small">{{ say(registrations) }}</p></template>
      <RoundLinks v-if="poll.run_off || poll.follows || poll.repeated_by" :poll="poll" />
      <TieLotView v-if="tied && lot" :lot="lot" :item="tied" />
      <div class="card result-ways">
        <GoRow v-if="takesObjections(poll, now)" :icon="MessageSquareText" :href="linkTo('objections', 'result')">
          <span class="grow">{{ say(W.object) }} <span v-if="result.comments_until" class="soft small">{{ say(objectUntil(short(deadline(result.comments_until)))) }}</span></span>
        </GoRow>
        <GoRow v-if="has(poll, 'participants', 0)" :icon="Users" :label="LIST.see" :href="linkTo('participants')" />
        <GoRow v-if="poll.record_access === 'public'" :icon="ShieldCheck" :label="W.check" :href="`/verify?poll=${encodeURIComponent(pollId)}`" />
        <a class="go" v-bind="poll.record_access === 'public' ? { href: address('record'), download: '' } : { href: linkTo('files') }">
          <AppIcon :icon="Download" /><span class="grow">{{ say(W.record) }}</span><AppIcon :icon="ChevronRight" />
        </a>
      </div>
    </ResultView>
    <p v-if="result.published_at" class="soft small">{{ say(W.published) }} {{ say(day(result.published_at)) }}</p>
  </AskedPart>
</template>
