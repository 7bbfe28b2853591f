<script setup lang="ts">
/** 核对名册: from what a messy file gives to the accepted roll. First the columns, then the open rows, then what it changes. */
import { computed, shallowRef, watch } from 'vue';
import { said } from '../../audit/said.ts';
import type { Schema } from '../../base/asked.ts';
import { area, count } from '../../base/figures.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { linkTo } from '../link.ts';
import { isInGroup, loadWork, usePlace } from '../work.ts';
import CausesPart from './CausesPart.vue';
import ColumnsPart from './ColumnsPart.vue';
import CorrectionsPart from './CorrectionsPart.vue';
import DecisionsPart from './DecisionsPart.vue';
import { useDraftImport } from './draft-import.ts';
import './import.css';
import NotesPart from './NotesPart.vue';
import QuestionsPart from './QuestionsPart.vue';
import TakePart from './TakePart.vue';
import { T } from './words.ts';

const { community, import: id } = defineProps<{ community: string; import: string }>();
const draft = useDraftImport({ community, import: id });
const { asked } = draft;
const place = usePlace();
const decides = computed(() => isInGroup(place.community.value));
const unknown = computed(() => asked.value?.causes?.causes.some((cause) => cause.code === 'column_unknown' && cause.column === undefined) ?? false);

const taken = shallowRef<Schema<'RollVersion'>>();
/** Pairs of voters with partly the same owners. The preview is gone once the file is taken. */
const overlaps = shallowRef(0);
watch(
  () => asked.value?.own.preview?.overlaps,
  (pairs) => (overlaps.value = pairs ?? overlaps.value),
  { immediate: true },
);
function done(version: Schema<'RollVersion'>): void {
  taken.value = version;
  void loadWork();
}
/** The vote for which the roll can be published next. */
const prepared = computed(() => place.community.value?.polls.find((own) => own.state === 'draft')?.poll);

const KINDS = [
  ['residential', T.flats],
  ['shop', T.shops],
  ['parking', T.parking],
  ['storage', T.storage],
] as const;
const units = ({ units: found }: Schema<'ImportPreview'>): string =>
  KINDS.filter(([kind]) => found[kind])
    .map(([kind, name]) => `${count(found[kind] ?? 0)} ${say(name)}`)
    .join(say(said('，', ', ')));
const counted = (own: Schema<'ImportPreview'> | Schema<'RollVersion'>): Schema<'Weights'> => (own.parking_counts ? own.with_parking : own.without_parking);
const SKIPPED = (lines: number) => said(`${count(lines)} ${T.skippedNote.zh}`, `${count(lines)} ${T.skippedNote.en}`);
const LEFT_OUT = (rows: number) => said(`${count(rows)} 行您决定不算`, `${count(rows)} row${rows === 1 ? ' is' : 's are'} left out by decision`);
const HELD = (rows: number) =>
  said(`${count(rows)} 行本身没问题，在等同一套房的另一行`, `${count(rows)} row${rows === 1 ? ' waits' : 's wait'} only for another row of the same flat`);
const OVERLAPS = (pairs: number) =>
  said(
    `有 ${count(pairs)} 对业主的产权人部分相同。采用以后要逐对确认算两票，才能公布名册。`,
    `Pairs of voters with partly the same owners: ${count(pairs)}. Once the roll is in use, each is confirmed as two votes before it can be published.`,
  );
const NUMBER = (version: Schema<'RollVersion'>) =>
  said(
    `业主名册第 ${version.number} 版，${count(counted(version).people)} ${T.voters.zh}`,
    `Version ${version.number} of the roll, ${count(counted(version).people)} ${T.voters.en}`,
  );
</script>

<template>
  <h1>{{ say(T.check) }}</h1>
  <AskedPart v-slot="{ value: { own, causes } }" :asked="asked">
    <template v-if="own.preview && causes">
      <section class="card" aria-labelledby="gives">
        <h2 id="gives">{{ say(T.gives) }}</h2>
        <p class="gives">
          <strong>{{ units(own.preview) || '0' }}</strong>
          <span>{{ count(counted(own.preview).people) }} {{ say(T.voters) }}</span>
          <span>{{ say(area(counted(own.preview).area_centi_m2)) }}</span>
        </p>
        <p v-if="causes.waiting > 0" class="soft">{{ say(T.notCounted) }}</p>
        <CorrectionsPart v-if="own.preview.corrected > 0" :path="draft.path" :corrected="own.preview.corrected" />
        <p v-if="own.preview.overlaps > 0" class="panel">{{ say(OVERLAPS(own.preview.overlaps)) }}</p>
        <NotesPart :draft="draft" :notes="own.preview.notes" :decides="decides">
          <li v-if="own.preview.skipped > 0">{{ say(SKIPPED(own.preview.skipped)) }}</li>
          <li v-if="own.preview.left_out > 0">{{ say(LEFT_OUT(own.preview.left_out)) }}</li>
          <li v-if="causes.held > 0">{{ say(HELD(causes.held)) }}</li>
        </NotesPart>
      </section>
      <ColumnsPart :draft="draft" :unknown="unknown" :decides="decides" />
      <template v-if="decides">
        <CausesPart :draft="draft" />
        <TakePart v-if="causes.waiting === 0" :key="own.preview.left_out" :draft="draft" :done="done" />
        <QuestionsPart v-if="causes.waiting > 0" :draft="draft" />
      </template>
      <DecisionsPart :draft="draft" :decides="decides" />
    </template>
    <section v-else class="card">
      <h2>{{ own.state === 'taken' ? '✓ ' : '' }}{{ say(own.state === 'taken' ? T.taken : T.gone) }}</h2>
      <p v-if="taken">{{ say(NUMBER(taken)) }}</p>
      <h3>{{ say(T.where) }}</h3>
      <ul class="lines">
        <li v-if="taken && overlaps > 0"><RouterLink class="button main" :to="linkTo('roll/overlaps', community)">{{ say(T.toOverlaps) }}</RouterLink></li>
        <li v-if="own.state === 'taken' && prepared"
          ><RouterLink class="button" :class="{ main: overlaps === 0 }" :to="linkTo('', community, prepared)">{{ say(T.toRoad) }}</RouterLink></li
        >
        <li v-if="own.state === 'taken'"><RouterLink :to="linkTo('roll', community)">{{ say(T.seeRoll) }}</RouterLink></li>
        <li><RouterLink to="/">{{ say(T.toToday) }}</RouterLink></li>
        <li><RouterLink :to="linkTo('roll/import', community)">{{ say(T.again) }}</RouterLink></li>
      </ul>
    </section>
  </AskedPart>
</template>
