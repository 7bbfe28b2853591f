<script setup lang="ts">
/** Replaces or removes one owner's mobile numbers, leaving landlines unchanged. */
import { ref } from 'vue';
import type { Form } from '../../base/form.ts';
import TextField from '../../base/parts/TextField.vue';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import FormDialog from '../parts/FormDialog.vue';
import PhoneChangeNote from '../parts/PhoneChangeNote.vue';
import { tell } from '../told.ts';

const { community, unit, names, name, mobiles } = defineProps<{
  community: string;
  /** The unit's id. */
  unit: string;
  /** All owners of the unit. A correction that left one out would take them off the roll. */
  names: readonly string[];
  name: string;
  /** The owner's current mobile numbers. */
  mobiles: readonly string[];
}>();

const TEXTS = {
  heading: bilingual('改手机号', 'Change the phone number'),
  phone: bilingual('新的手机号', 'New number'),
  hint: bilingual(
    '新号码换掉原来的手机号，座机不变。只有已经锁定名册的表决换不了，那一次还用原来的手机号。',
    'This replaces the old mobile numbers but not landlines. Polls whose voter list is already locked still use the old numbers.',
  ),
  reason: bilingual('依据', 'Supporting document'),
  reasonHint: bilingual('例：业主本人带身份证来更改', 'For example: the owner came with their ID card'),
  save: bilingual('保存', 'Save'),
  saved: bilingual('已保存新的手机号。', 'New number saved.'),
  removed: bilingual('已删除手机号。', 'Number removed.'),
};
const describeRemoval = () =>
  bilingual(
    `${mobiles.join('、')} 已经不是这位业主的，又没有新号码：删除（座机不变）`,
    `Remove ${mobiles.join(', ')} without adding a new number (landlines are kept)`,
  );

const phone = ref('');
const reason = ref('');
const isRemoving = ref(false);

async function save(key: Form['key']): Promise<void> {
  // An empty string would remove the number, so a blank field is sent as `-`, which the service rejects.
  const change = { phone: isRemoving.value ? '' : phone.value.trim() || '-', replaces_phones: true };
  const body = {
    reason: reason.value,
    leave_out: false,
    owners: names.map((ownerName) => ({ name: ownerName, ...(ownerName === name && change) })),
  };

  const params = { path: { community, unit } };
  await api.POST('/api/v1/communities/{community}/roll/units/{unit}/correct', {
    params,
    body,
    headers: key({ unit, body }),
  });
  tell(isRemoving.value ? TEXTS.removed : TEXTS.saved);
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="t(TEXTS.heading)"
    :hint="name"
    :button="t(TEXTS.save)"
    :danger="isRemoving"
    :submit="save"
  >
    <TextField
      v-if="!isRemoving"
      v-model="phone"
      type="tel"
      autocomplete="off"
      :label="t(TEXTS.phone)"
      :hint="t(TEXTS.hint)"
      :most="30"
      :wrong="wrong['phone']"
    />
    <label v-if="mobiles.length > 0" class="choice explained">
      <input v-model="isRemoving" type="checkbox" />
      <span>{{ t(describeRemoval()) }}</span>
    </label>
    <TextField
      v-model="reason"
      :label="t(TEXTS.reason)"
      :hint="t(TEXTS.reasonHint)"
      :most="1000"
      :wrong="wrong['reason']"
    />
    <PhoneChangeNote />
  </FormDialog>
</template>
