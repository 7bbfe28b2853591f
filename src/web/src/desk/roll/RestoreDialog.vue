<script setup lang="ts">
/** Previews the effects of restoring an older version of the roll, and asks for a reason. */
import { ref } from 'vue';
import type { Form } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api, read } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import EffectsNote from '../parts/EffectsNote.vue';
import { labelled } from '../words.ts';
import { versionName } from './words.ts';

const { community, version, number, base } = defineProps<{
  community: string;
  version: string;
  number: number;
  /** The newest version. */
  base: string;
}>();
const emit = defineEmits<{ close: []; done: [] }>();

const TEXTS = {
  restore: bilingual('恢复', 'Restore'),
  means: bilingual(
    '名册回到这一版的内容，成为新的一版。后来的版本都还在，也可以再恢复。手机号不分版本，每位业主仍用最后登记的号码；名册上的业主换了，手机号就跟着人换。已经发出会议公告的表决不受影响。',
    'This creates a new version with the same contents. Later versions are kept and can also be restored. Owners keep their most recent phone number, so if a flat’s owner changes, its contact number changes too. Polls that have already been announced are not affected.',
  ),
  reason: bilingual('为什么', 'Reason'),
};

const effects = useQuery(() =>
  read(
    api.GET('/api/v1/communities/{community}/roll/versions/{version}/preview', {
      params: { path: { community, version } },
    }),
  ),
);
const reason = ref('');

async function restore(key: Form['key']): Promise<void> {
  const body = { base, reason: reason.value };
  await read(
    api.POST('/api/v1/communities/{community}/roll/versions/{version}/restore', {
      params: { path: { community, version } },
      body,
      headers: key({ version, body }),
    }),
  );
  emit('done');
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(labelled(TEXTS.restore, versionName(number)))"
    :button="t(TEXTS.restore)"
    :submit="restore"
    @close="$emit('close')"
  >
    <p>{{ t(TEXTS.means) }}</p>
    <AskedPart v-slot="{ value }" :asked="effects"><EffectsNote :effects="value" /></AskedPart>
    <TextField v-model="reason" :label="t(TEXTS.reason)" :most="1000" :wrong="wrong['reason']" />
  </FormDialog>
</template>
