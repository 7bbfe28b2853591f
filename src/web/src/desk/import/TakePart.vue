<script setup lang="ts">
/** What the checked file changes in the roll, and the question what becomes of flats that it lacks. */
import { computed, ref } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { area, count, room } from '../../base/figures.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import ChoiceField from '../../base/parts/ChoiceField.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { api, read, readVersion } from '../client.ts';
import EffectsNote from '../parts/EffectsNote.vue';
import { readWhole } from '../whole.ts';
import { usePlace } from '../work.ts';
import { nameDecided } from './causes.ts';
import type { DraftImport } from './draft-import.ts';
import { FLAT_STAYS } from './options.ts';
import TakeDialog from './TakeDialog.vue';
import { T } from './words.ts';

type Kind = 'removed' | 'changed' | 'added';

const { draft, done } = defineProps<{
  draft: DraftImport;
  /** Told of the new version. No event, because this part is gone by then. */
  done: (version: Schema<'RollVersion'>) => void;
}>();
const { path } = draft;
const page = (kind?: Kind) => (cursor?: string) =>
  read(
    api.GET('/api/v1/communities/{community}/roll/imports/{import}/changes', {
      params: { path, query: { ...(kind ? { kind } : { limit: 1 }), ...(cursor !== undefined && { cursor }) } },
    }),
  );
const changes = ask(() => page()());
/** Decisions that may have cost a flat its only row. */
const missing = ask(async () => {
  if (!draft.asked.value?.own.preview?.left_out) return [];
  const decisions = await readWhole((cursor) =>
    read(
      api.GET('/api/v1/communities/{community}/roll/imports/{import}/decisions', {
        params: { path, query: { limit: 200, ...(cursor !== undefined && { cursor }) } },
      }),
    ),
  );
  return decisions.filter(
    ({ actions, reason = '' }) => actions.some(({ action }) => action === 'leave_out') && !reason.endsWith(FLAT_STAYS),
  );
});
const others = ref<'keep' | 'drop' | ''>('');
const effects = computed(() =>
  others.value === 'keep' && changes.value?.removed ? changes.value.effects_keeping_others : changes.value?.effects,
);
const choices = computed(() => [
  { value: 'keep' as const, name: say(T.keepOthers) },
  { value: 'drop' as const, name: say(T.dropOthers) },
]);
const KINDS: readonly (readonly [Kind, Said])[] = [
  ['removed', T.removed],
  ['changed', T.changed],
  ['added', T.added],
];
const unfolded = ref<Kind | ''>('');
const place = usePlace();
const published = computed(
  () =>
    place.community.value?.polls.some((poll) =>
      ['roll_published', 'nominating', 'candidates_published'].includes(poll.state),
    ) ?? false,
);

const { sending, problem, wrong, send } = useForm();
const asks = ref(false);
/** Whether somebody has to answer first. */
const unanswered = ref(false);
function begin(): void {
  unanswered.value = (changes.value?.removed ?? 0) > 0 && others.value === '';
  asks.value = !unanswered.value;
}
const take = (): Promise<void> =>
  send(async () => {
    const { base, removed = 0 } = changes.value ?? {};
    const body = {
      ...(base !== undefined && { over: base }),
      keep_others: others.value === 'keep',
      most_removed: others.value === 'drop' ? removed : 0,
    };
    try {
      const made = await draft.change((header) =>
        readVersion(
          api.POST('/api/v1/communities/{community}/roll/imports/{import}/take', { params: { path, header }, body }),
        ),
      );
      done(made.version);
    } catch (reason) {
      // The roll has moved on: the numbers that were agreed to are no longer those.
      await changes.again();
      throw reason;
    } finally {
      asks.value = false;
    }
  });
const SHRINKS = (own: Schema<'ImportChanges'>) =>
  said(
    `现在的名册有 ${count(own.units_before)} 套，其中 ${count(own.removed)} 套这份文件里没有。`,
    `The roll has ${count(own.units_before)} flats; ${count(own.removed)} of them are not in this file.`,
  );
</script>

<template>
  <section class="card" aria-labelledby="take">
    <h2 id="take">✓ {{ say(T.ready) }}</h2>
    <div v-if="missing.value?.length" class="panel warn">
      <p><strong>{{ say(T.missing) }}</strong></p>
      <ul>
        <li v-for="own in missing.value" :key="own.id"
          >{{ say(nameDecided(own)) }} <span lang="zh-CN">{{ own.reason }}</span></li
        >
      </ul>
    </div>
    <AskedPart v-slot="{ value: own }" :asked="changes">
      <p v-if="!own.base">{{ say(T.first) }}</p>
      <p v-else-if="own.items.length === 0">{{ say(effects?.changed_phones ? T.sameFlats : T.same) }}</p>
      <template v-else>
        <h3>{{ say(T.changes) }}</h3>
        <div class="causes">
          <template v-for="[ kind, name ] in KINDS" :key="kind">
            <button
              v-if="own[kind] > 0"
              type="button"
              class="small-button"
              :aria-expanded="unfolded === kind"
              @click="unfolded = unfolded === kind ? '' : kind"
              >{{ say(name) }} <strong>{{ count(own[kind]) }}</strong></button
            >
          </template>
        </div>
        <MoreRows v-if="unfolded" :key="unfolded" v-slot="{ rows }" :page="page(unfolded)">
          <ul class="changes">
            <li v-for="row in rows" :key="`${row.building}-${row.stair}-${row.room}`" lang="zh-CN">
              <strong>{{ say(room(row)) }}</strong>
              <template v-if="row.before"
                >{{ ' ' }}{{ row.before.name }} {{ say(area(row.before.area_centi_m2)) }}</template
              >
              <template v-if="row.before && row.after"> →</template>
              <template v-if="row.after"
                >{{ ' ' }}{{ row.after.name }} {{ say(area(row.after.area_centi_m2)) }}</template
              >
            </li>
          </ul>
        </MoreRows>
        <div v-if="own.removed > 0" class="panel warn">
          <p><strong>{{ say(SHRINKS(own)) }}</strong></p>
          <ChoiceField
            v-model="others"
            :label="say(T.others)"
            :choices="choices"
            :wrong="unanswered && !others ? say(T.othersFirst) : ''"
          />
        </div>
      </template>
      <EffectsNote v-if="effects" :effects="effects" />
      <p v-if="problem" class="panel bad" role="alert" tabindex="-1"
        >✗ {{ problem.message }} {{ wrong['most_removed'] }}</p
      >
      <button type="button" class="button main" :disabled="sending" @click="begin">{{ say(T.take) }}</button>
      <TakeDialog
        v-if="asks"
        :lost="others === 'drop' ? own.removed : 0"
        :published="published && own.items.length > 0"
        :effects="effects"
        :sending="sending"
        @close="asks = false"
        @take="take"
      />
    </AskedPart>
  </section>
</template>
