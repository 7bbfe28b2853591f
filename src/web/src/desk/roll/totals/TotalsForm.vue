<script setup lang="ts">
/** The form for the official totals. It never suggests the roll's own figures, which would always match. */
import { reactive } from 'vue';
import FormProblem from '../../../base/parts/FormProblem.vue';
import TextField from '../../../base/parts/TextField.vue';
import type { Schema } from '../../../base/query.ts';
import { parseArea, parseCount } from '../../../community/petitions/parse-numbers.ts';
import { t } from '../../../i18n/index.ts';
import { useAction } from '../../action.ts';
import { api } from '../../client.ts';
import { tell } from '../../told.ts';
import { loadWork } from '../../work.ts';
import { TEXTS } from './words.ts';

const { community, official } = defineProps<{
  community: string;
  official: Schema<'OfficialTotals'> | undefined;
  parkingCounts: boolean;
}>();
const emit = defineEmits<{ saved: [] }>();

const fields = reactive({
  units: official ? String(official.units) : '',
  area: official ? (official.area_centi_m2 / 100).toFixed(2) : '',
  source: official?.source ?? '',
});

const [save, { sending, problem, wrong }] = useAction(async () => {
  // An unreadable number is sent as 0, so that the server reports an error for its field.
  const body = {
    units: parseCount(fields.units) ?? 0,
    area_centi_m2: parseArea(fields.area) ?? 0,
    source: fields.source,
  };
  await api.PUT('/api/v1/communities/{community}/roll/official-totals', { params: { path: { community } }, body });

  tell(TEXTS.saved);
  emit('saved');
  await loadWork();
});
</script>

<template>
  <form @submit.prevent="save">
    <p>{{ t(TEXTS.where) }}</p>
    <FormProblem :problem="problem" />
    <TextField
      v-model="fields.units"
      :label="t(TEXTS.units)"
      :hint="t(parkingCounts ? TEXTS.withParking : TEXTS.withoutParking)"
      inputmode="numeric"
      :wrong="wrong['units']"
    />
    <TextField v-model="fields.area" :label="t(TEXTS.area)" :hint="t(TEXTS.areaHint)" :wrong="wrong['area_centi_m2']" />
    <TextField
      v-model="fields.source"
      :label="t(TEXTS.source)"
      :hint="t(TEXTS.sourceHint)"
      :most="100"
      :wrong="wrong['source']"
    />
    <div class="actions">
      <button type="submit" class="button" :class="{ main: !official }" :disabled="sending">{{ t(TEXTS.save) }}</button>
    </div>
  </form>
</template>
