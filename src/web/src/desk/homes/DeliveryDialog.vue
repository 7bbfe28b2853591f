<script setup lang="ts">
/** Records how some homes' slips were delivered, and by whom. */
import { computed, ref } from 'vue';
import { room } from '../../base/figures.ts';
import SelectField from '../../base/parts/SelectField.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import FormDialog from '../parts/FormDialog.vue';
import { readStaff } from '../people/staff.ts';
import { retractDelivery } from '../roll/slips.ts';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import { listed } from '../words.ts';
import { recordDeliveries } from './bulk.ts';
import type { Home, ListContext } from './homes.ts';
import MethodField from './MethodField.vue';
import { BULK, DELIVERY } from './words.ts';

const { context, homes, afterUndo } = defineProps<{
  context: ListContext;
  homes: readonly Home[];
  /** A callback, because the dialog has closed by then and can no longer emit. */
  afterUndo: () => void;
}>();

const how = ref<Schema<'HandedHow'>>(homes.length > 1 ? 'letterbox' : 'in_person');
const by = ref('');

// Somebody who may not list the staff can still record her own deliveries.
const staffQuery = useQuery(() => readStaff(context.path.community).catch(() => []));
const colleagues = computed(() => {
  const deliverers = (staffQuery.value ?? []).filter(
    ({ account, role }) => account !== session.me?.id && ['chair', 'member', 'teller', 'canvasser'].includes(role),
  );
  return new Map(deliverers.map(({ account, name }) => [account, name]));
});

async function record(): Promise<void> {
  const { path } = context;
  const ids = await recordDeliveries(path, homes, { how: how.value, ...(by.value && { by: by.value }) });

  tell(BULK.delivered(ids.length), async () => {
    // Each id is dropped once it is taken back, so that a failed undo can be repeated.
    for (const delivery of [...ids]) {
      await retractDelivery(path, delivery, 'other');
      ids.shift();
    }
    afterUndo();
  });
}
</script>

<template>
  <FormDialog
    :heading="t(BULK.deliver(homes.length))"
    :hint="homes.length <= 3 ? t(listed(homes.map(room))) : undefined"
    :button="t(DELIVERY.record)"
    :submit="record"
  >
    <MethodField v-model="how" />
    <SelectField v-if="colleagues.size > 0" v-model="by" :label="t(DELIVERY.by)">
      <option value="">{{ t(DELIVERY.me) }}</option>
      <option v-for="[ account, name ] in colleagues" :key="account" :value="account">{{ name }}</option>
    </SelectField>
    <p class="hint">{{ t(DELIVERY.endsChecks) }}</p>
  </FormDialog>
</template>
