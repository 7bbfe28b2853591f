<script setup lang="ts">
/** Shows how the file would change the roll, and asks what to do with flats that are not in the file. */
import { computed, ref } from 'vue';
import { area, count, room } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import { toChoices } from '../../base/parts/choices.ts';
import MoreRows from '../../base/parts/MoreRows.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api, readAll } from '../client.ts';
import EffectsNote from '../parts/EffectsNote.vue';
import { useCommunity } from '../parts/place.ts';
import { describeDecidedRows } from './causes.ts';
import { IMPORT_ROUTE, type DraftImport } from './draft-import.ts';
import KeptPart from './KeptPart.vue';
import { FLAT_STAYS } from './options.ts';
import WarningsPart from './WarningsPart.vue';
import { TEXTS } from './words.ts';

type Kind = 'removed' | 'changed' | 'added';

const { draft, done } = defineProps<{
  draft: DraftImport;
  warnings: readonly Schema<'ImportNote'>[];
  /**
   * Receives the new roll version. This is a callback rather than an event, because the component is unmounted by then.
   */
  done: (version: Schema<'RollVersion'>) => void;
}>();

const { path } = draft;
const page = (kind?: Kind) => (cursor?: string) =>
  api.GET(`${IMPORT_ROUTE}/changes`, {
    params: {
      path,
      query: { ...(kind ? { kind } : { limit: 1 }), ...(cursor !== undefined && { cursor }) },
    },
  });
const changes = useQuery(() => page()());

/** The decisions that may have removed a flat's only row. */
const exclusions = useQuery(async () => {
  if (!draft.query.value?.upload.preview?.left_out) return [];
  const decisions = await readAll(`${IMPORT_ROUTE}/decisions`, { path });
  return decisions.filter(
    ({ actions, reason = '' }) => actions.some(({ action }) => action === 'leave_out') && !reason.endsWith(FLAT_STAYS),
  );
});

const chosenWarnings = ref<string[]>([]);
/** The flats for which the user prefers the file to the roll's corrections. */
const overwritten = computed(() =>
  (changes.value?.warnings ?? []).filter(({ zh, claim_number }) => !claim_number && chosenWarnings.value.includes(zh)),
);

const missingFlatsChoice = ref<'keep' | 'drop' | ''>('');
const removesFlats = computed(() => missingFlatsChoice.value === 'drop' && Boolean(changes.value?.removed));
const effects = computed(() =>
  missingFlatsChoice.value === 'keep' && changes.value?.removed
    ? changes.value.effects_keeping_others
    : changes.value?.effects,
);

const KINDS: readonly (readonly [Kind, Bilingual])[] = [
  ['removed', TEXTS.removed],
  ['changed', TEXTS.changed],
  ['added', TEXTS.added],
];
const expandedKind = ref<Kind | ''>('');
const { pollOnDisplay } = useCommunity();

/** Whether the user tried to continue without choosing what happens to the missing flats. */
const unanswered = ref(false);

const [applyImport, { sending, problem, wrong }] = useAction(async () => {
  const { base, removed = 0 } = changes.value ?? {};
  unanswered.value = removed > 0 && missingFlatsChoice.value === '';
  if (unanswered.value) return;

  const body = {
    ...(base !== undefined && { over: base }),
    keep_others: missingFlatsChoice.value === 'keep',
    most_removed: missingFlatsChoice.value === 'drop' ? removed : 0,
    overwrite: overwritten.value.map(({ unit }) => unit),
  };

  try {
    const result = await draft.change((params) => api.POST(`${IMPORT_ROUTE}/take`, { params, body }));
    done(result.version);
  } catch (reason) {
    // The roll may have changed since the user read it, so reload the figures.
    await changes.again();
    throw reason;
  }
});

const describeRemoved = (diff: Schema<'ImportChanges'>) =>
  bilingual(
    `现在的名册有 ${count(diff.units_before)} 套，其中 ${count(diff.removed)} 套这份文件里没有。`,
    `The roll has ${count(diff.units_before)} flats; ${count(diff.removed)} of them are not in this file.`,
  );
const labelRemoval = (flats: number): Bilingual =>
  bilingual(`去掉 ${count(flats)} 套，采用`, `Remove ${count(flats)} and use this roll`);
</script>

<template>
  <section class="card" aria-labelledby="take">
    <h2 id="take">{{ warnings.length > 0 ? t(TEXTS.readyWithWarnings) : `✓ ${t(TEXTS.ready)}` }}</h2>
    <WarningsPart :warnings="warnings" />
    <div v-if="exclusions.value?.length" class="panel warn">
      <p><strong>{{ t(TEXTS.missing) }}</strong></p>
      <ul>
        <li v-for="decision in exclusions.value" :key="decision.id">
          {{ t(describeDecidedRows(decision)) }}
          <span lang="zh-CN">{{ decision.reason }}</span>
        </li>
      </ul>
    </div>
    <AskedPart v-slot="{ value: diff }" :asked="changes">
      <KeptPart v-if="diff.warnings" v-model="chosenWarnings" :community="path.community" :kept="diff.warnings" />
      <p v-if="overwritten.length > 0" class="panel warn">{{ t(TEXTS.overwrites) }}</p>
      <p v-if="!diff.base">{{ t(TEXTS.firstRoll) }}</p>
      <p v-else-if="diff.items.length === 0 && diff.warnings">{{ t(TEXTS.sameOtherwise) }}</p>
      <p v-else-if="diff.items.length === 0">{{ t(effects?.changed_phones ? TEXTS.sameFlats : TEXTS.noChanges) }}</p>
      <template v-else>
        <h3>{{ t(TEXTS.changes) }}</h3>
        <div class="causes">
          <template v-for="[ kind, name ] in KINDS" :key="kind">
            <button
              v-if="diff[kind] > 0"
              type="button"
              class="small-button"
              :aria-expanded="expandedKind === kind"
              @click="expandedKind = expandedKind === kind ? '' : kind"
            >
              {{ t(name) }}
              <strong>{{ count(diff[kind]) }}</strong>
            </button>
          </template>
        </div>
        <MoreRows v-if="expandedKind" :key="expandedKind" v-slot="{ rows }" :page="page(expandedKind)">
          <ul class="changes">
            <li v-for="row in rows" :key="`${row.building}-${row.stair}-${row.room}`" lang="zh-CN">
              <strong>{{ t(room(row)) }}</strong>
              <template v-if="row.before">
                {{ ' ' }}{{ row.before.name }}
                {{ t(area(row.before.area_centi_m2)) }}
              </template>
              <template v-if="row.before && row.after"> →</template>
              <template v-if="row.after">
                {{ ' ' }}{{ row.after.name }}
                {{ t(area(row.after.area_centi_m2)) }}
              </template>
            </li>
          </ul>
        </MoreRows>
        <div v-if="diff.removed > 0" class="panel warn">
          <p><strong>{{ t(describeRemoved(diff)) }}</strong></p>
          <ChoiceField
            v-model="missingFlatsChoice"
            :label="t(TEXTS.missingFlats)"
            :choices="toChoices({ keep: TEXTS.keepOthers, drop: TEXTS.dropOthers })"
            :wrong="unanswered && !missingFlatsChoice ? t(TEXTS.chooseForMissingFlats) : ''"
          />
        </div>
      </template>
      <EffectsNote v-if="effects" :effects="effects" />
      <p v-if="pollOnDisplay && (diff.items.length > 0 || overwritten.length > 0)" class="panel warn">
        {{ t(TEXTS.published) }}
      </p>
      <p class="soft">{{ t(TEXTS.useRollNote) }}</p>
      <p v-if="problem" class="panel bad" role="alert" tabindex="-1">
        {{ '✗' }}
        {{ problem.message }}
        {{ wrong['most_removed'] }}
      </p>
      <button
        type="button"
        class="button"
        :class="removesFlats ? 'danger' : 'main'"
        :disabled="sending"
        @click="applyImport"
      >
        {{ t(removesFlats ? labelRemoval(diff.removed) : TEXTS.useRoll) }}
      </button>
    </AskedPart>
  </section>
</template>
