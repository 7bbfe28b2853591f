<script setup lang="ts">
/** Previews the effects of restoring an older version of the roll, and asks for a reason. */
import { ref } from 'vue';
import { count } from '../../base/figures.ts';
import type { Form } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import KeptPart from '../import/KeptPart.vue';
import FormDialog from '../parts/FormDialog.vue';
import EffectsNote from '../parts/EffectsNote.vue';
import { useCommunity } from '../parts/place.ts';
import { labelled } from '../words.ts';
import ChangesTable from './ChangesTable.vue';
import { versionName } from './words.ts';

const { restored, base } = defineProps<{
  restored: Schema<'RollVersion'>;
  /** The newest version. */
  base: string;
}>();

const { community } = useCommunity();
const path = { community, version: restored.id };

/** A longer list starts collapsed, so that the button below it stays in view. */
const MAX_EXPANDED = 10;

const TEXTS = {
  restore: bilingual('恢复', 'Restore'),
  means: bilingual(
    '名册回到这一版的内容，成为新的一版，后来确认的业主登记会保留。后来的版本都还在，也可以再恢复。手机号不分版本，每位业主仍用最后登记的号码；名册上的业主换了，手机号就跟着人换。已经发出会议公告的表决不受影响。',
    'This creates a new version with the same contents, except that owners who have registered since then stay. Later versions are kept and can also be restored. Owners keep their most recent phone number, so if a flat’s owner changes, its contact number changes too. Polls that have already been announced are not affected.',
  ),
  reason: bilingual('为什么', 'Reason'),
  noChanges: bilingual('没有哪一户会变。', 'No flat will change.'),
};
const describeChanges = (flats: number) =>
  bilingual(`有 ${count(flats)} 户会变。`, `Flats that will change: ${count(flats)}.`);
const describeUnlisted = (flats: number) =>
  bilingual(`还有 ${count(flats)} 户没有列出。`, `Flats not listed here: ${count(flats)}.`);

const preview = useQuery(() =>
  api.GET('/api/v1/communities/{community}/roll/versions/{version}/preview', { params: { path } }),
);
const reason = ref('');

async function restore(key: Form['key']): Promise<void> {
  const body = { base, reason: reason.value };
  await api.POST('/api/v1/communities/{community}/roll/versions/{version}/restore', {
    params: { path },
    body,
    headers: key({ version: restored.id, body }),
  });
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(labelled(TEXTS.restore, versionName(restored.number)))"
    :button="t(TEXTS.restore)"
    :submit="restore"
  >
    <p>{{ t(TEXTS.means) }}</p>
    <AskedPart v-slot="{ value }" :asked="preview">
      <p v-if="value.changed_units === 0">{{ t(TEXTS.noChanges) }}</p>
      <details v-else class="panel" :open="value.changed_units <= MAX_EXPANDED">
        <summary>{{ t(describeChanges(value.changed_units)) }}</summary>
        <ChangesTable :changes="value.changes" current="before" />
        <p v-if="value.changed_units > value.changes.length">
          {{ t(describeUnlisted(value.changed_units - value.changes.length)) }}
        </p>
      </details>
      <KeptPart v-if="value.warnings.length > 0" :community="community" :kept="value.warnings" :model-value="[]" />
      <EffectsNote :effects="value" />
    </AskedPart>
    <TextField v-model="reason" :label="t(TEXTS.reason)" :most="1000" :wrong="wrong['reason']" />
  </FormDialog>
</template>
