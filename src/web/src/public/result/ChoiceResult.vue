<script setup lang="ts">
/** Shows the result of a choice between offers in ballot order, with bars for people and area. */
import { Check } from 'lucide';
import { computed } from 'vue';
import { people, shortPercent } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import { langOf, t } from '../../i18n/index.ts';
import AreaVotes from './AreaVotes.vue';
import { describeChoice, describeOtherReading, findRequiredVotes, listAnswers } from './choice.ts';
import OutcomeTag from './OutcomeTag.vue';
import RangeLegend from './RangeLegend.vue';
import type { Choice } from './shape.ts';
import { outcomeOf } from './verdict.ts';
import { W as TEXTS } from './words.ts';

const { item } = defineProps<{
  item: Choice;
  number: number;
  isPartial: boolean;
  isPublic: boolean;
}>();
const whole = computed(() => item.readings.by_rule.took_part);
const needed = computed(() => findRequiredVotes(item));
const unanswered = computed(() => whole.value.people - item.turnout.both.valid.people);
</script>

<template>
  <section class="card election choice-result">
    <header>
      <h2>{{ number }}. <span lang="zh-CN">{{ item.title }}</span></h2>
      <p>{{ t(needed.rule) }}</p>
      <OutcomeTag :outcome="{ ...outcomeOf(item), isPartial }" />
    </header>
    <p v-if="!isPartial">{{ t(describeChoice(item)) }}</p>
    <p class="ranking-head soft small">
      <span />
      <span>{{ t(needed.people) }}</span>
      <span>{{ t(needed.area) }}</span>
      <span class="standing">{{ t(TEXTS.outcome) }}</span>
    </p>
    <ul class="ranking">
      <li
        v-for="(row, index) in listAnswers(item)"
        :key="index"
        :class="{ cut: index === item.readings.by_rule.approvals.length }"
      >
        <component :is="row.isChosen ? 'b' : 'span'" :lang="langOf(row.name)">{{ t(row.name) }}</component>
        <div class="votes">
          <ShareMeter
            :part="row.votes.people"
            :whole="whole.people"
            :needed="row.area.mark && whole.people * row.area.mark"
            :pale="!row.isChosen"
          />
          <span>
            {{ t(people(row.votes.people)) }}<br />
            <span class="soft">{{ shortPercent(row.votes.people, whole.people) }}</span>
          </span>
        </div>
        <AreaVotes :vote="row.area" :pale="!row.isChosen" shows-share />
        <div class="standing">
          <span
            v-if="row.standing && !isPartial"
            :class="row.isChosen ? 'tag solid' : row.goesOn ? 'tag warn' : 'soft small'"
          >
            <AppIcon v-if="row.isChosen" :icon="Check" />{{ t(row.standing) }}
          </span>
        </div>
      </li>
    </ul>
    <RangeLegend v-if="isPublic" />
    <p class="soft small">
      <template v-if="unanswered > 0">{{ t(TEXTS.unanswered) }} {{ t(people(unanswered)) }} · </template>{{ t(describeOtherReading(item)) }}
    </p>
  </section>
</template>
