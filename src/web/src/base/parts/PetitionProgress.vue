<script setup lang="ts">
/**
 * Shows a petition's progress towards its threshold, by people and by area. A figure that the user may not see is
 * omitted.
 */
import { computed } from 'vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { area, people, shortPercent } from '../figures.ts';
import {
  DEFAULT_PERIOD_NOTES,
  describeDue,
  describeLateness,
  describeThreshold,
  isBinding,
  type Petition,
} from '../petition.ts';
import ShareMeter from './ShareMeter.vue';
import '../styles/petition.css';

const { petition } = defineProps<{ petition: Petition }>();
const TEXTS = {
  people: bilingual('人数', 'People'),
  area: bilingual('面积', 'Area'),
  enough: bilingual('已够', 'enough'),
  needed: bilingual('要达到', 'needed:'),
  suggested: bilingual('建议达到', 'suggested:'),
  areaWithheld: bilingual(
    '签名的面积由系统按名册计算，不显示，免得有人借联名查邻居的面积。',
    'The area is added up but not shown, so that nobody can look up a neighbour’s floor area.',
  ),
  isEnough: bilingual('签名已经够了。', 'There are enough signatures.'),
  areaShort: bilingual(
    '人数已够，面积还不够，请再找几户。',
    'Enough people have signed, but their total area is too small. Ask a few more owners.',
  ),
  wasCancelled: bilingual(
    '按这份联名发起的表决已经取消，要重新发起。',
    'The poll on this petition was cancelled, and must be restarted.',
  ),
  seeReason: bilingual('看取消的原因', 'See why'),
  notCounted: bilingual('不看这一项', 'does not count here'),
  uncheckedNote: bilingual(
    '未核对：发起时小区还没有业主名册，总数、姓名和面积都是各人自己填的。',
    'Not checked: the community had no roll when this petition began, so totals, names and areas are self-reported.',
  ),
};

function formatAtLeast(value: number): Bilingual {
  return bilingual(`至少 ${area(value).zh}`, `at least ${area(value).en}`);
}

function describeShortfall(part: number, needed: number | undefined, format: (value: number) => Bilingual): Bilingual {
  if (needed === undefined) return TEXTS.notCounted;
  return part >= needed
    ? TEXTS.enough
    : bilingual(`还差 ${format(needed - part).zh}`, `${format(needed - part).en} short`);
}

const measures = computed(() => {
  const { signers, signed, entitled, threshold } = petition;
  const all = [
    {
      name: TEXTS.people,
      part: signers,
      whole: entitled.people,
      needed: threshold.people,
      format: people,
      formatPart: people,
    },
    {
      name: TEXTS.area,
      part: petition.area_is_withheld ? undefined : signed?.area,
      whole: entitled.area,
      needed: threshold.area,
      format: area,
      formatPart: petition.area_is_rounded ? formatAtLeast : area,
    },
  ];
  return all.flatMap(({ part, ...measure }) =>
    part === undefined
      ? []
      : [{ ...measure, part, shortfall: describeShortfall(part, measure.needed, measure.format) }],
  );
});
/** The text that replaces the area bar when the threshold depends on area but the figure is withheld. */
const areaVerdict = computed(() => {
  const { area_is_withheld, reached, signers = 0, state, threshold } = petition;
  if (!area_is_withheld || reached === undefined || threshold.area === undefined || state !== 'open') return undefined;
  if (reached) return TEXTS.isEnough;
  return signers >= (threshold.people ?? 0) ? TEXTS.areaShort : bilingual('', '');
});
const thresholdText = computed(() => {
  const { zh, en } = describeThreshold(petition.threshold);
  const peopleText = people(petition.entitled.people);
  const areaText = area(petition.entitled.area);
  return bilingual(
    `全体业主 ${peopleText.zh}、${areaText.zh}。${zh}。`,
    `All owners: ${peopleText.en}, ${areaText.en}. ${en}.`,
  );
});
const lateness = computed(() => describeLateness(petition));
</script>

<template>
  <div v-for="{ name, part, whole, needed, format, formatPart, shortfall } in measures" :key="name.en">
    <p class="row small">
      <span class="grow">
        {{ t(name) }}
        <b>{{ t(formatPart(part)) }}</b>{{ ' ' }}<span class="soft">{{ shortPercent(part, whole) }}</span>
      </span>
      <b class="keep" :class="needed === undefined ? 'soft' : part < needed ? 'is-warn' : 'is-good'">
        {{ t(shortfall) }}
      </b>
    </p>
    <ShareMeter
      :part="part"
      :whole="needed === undefined || part > needed ? whole : 1.25 * needed"
      :needed="needed"
      :pale="needed === undefined"
    />
    <p v-if="needed !== undefined" class="small soft" :class="{ threshold: part <= needed }">
      {{ t(isBinding(petition.threshold) ? TEXTS.needed : TEXTS.suggested) }}
      {{ t(format(needed)) }}
    </p>
  </div>
  <p v-if="areaVerdict" class="small"><b>{{ t(areaVerdict) }}</b> {{ t(TEXTS.areaWithheld) }}</p>
  <p class="small">
    {{ t(thresholdText) }}<br />
    <span class="soft" lang="zh-CN">{{ petition.threshold.citation.source }}</span>
  </p>
  <p v-if="!petition.has_roll" class="panel warn small">{{ t(TEXTS.uncheckedNote) }}</p>
  <p v-if="petition.cancelled_poll" class="panel warn small">
    {{ t(TEXTS.wasCancelled) }}
    <a :href="`/p/${encodeURIComponent(petition.cancelled_poll)}`">{{ t(TEXTS.seeReason) }}</a>
  </p>
  <p v-if="petition.due">
    <b>{{ t(describeDue(petition, petition.due.day)) }}</b>
    {{ ' ' }}
    <b v-if="lateness" :class="{ 'is-warn': petition.days_late }">{{ t(lateness) }}</b>
    <br />
    <span v-if="petition.due.citation.basis === 'A'" class="soft small">
      {{ t(DEFAULT_PERIOD_NOTES[petition.kind === 'first_meeting' ? 'form_group' : 'answer_petition']) }}
    </span>
    <span v-else class="soft small" lang="zh-CN">{{ petition.due.citation.source }}</span>
  </p>
</template>
