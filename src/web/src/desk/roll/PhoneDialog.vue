<script setup lang="ts">
/** Replaces or removes one owner's mobile numbers, leaving landlines unchanged. */
import { ref } from 'vue';
import { said } from '../../audit/said.ts';
import type { Form } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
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
const emit = defineEmits<{ close: []; done: [] }>();

const T = {
  heading: said('改手机号', 'Change the phone number'),
  phone: said('新的手机号', 'New number'),
  hint: said(
    '新号码换掉原来的手机号，座机不变。只有已经锁定名册的不记名表决换不了，那一次还用原来的手机号。',
    'This replaces the old mobile numbers but not landlines. Polls whose voter list is already locked still use the old numbers.',
  ),
  reason: said('依据', 'Supporting document'),
  reasonHint: said('例：业主本人带身份证来更改', 'For example: the owner came with their ID card'),
  save: said('保存', 'Save'),
  saved: said('已保存新的手机号。', 'New number saved.'),
  removed: said('已删除手机号。', 'Number removed.'),
};
const describeRemoval = () =>
  said(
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
  await read(
    api.POST('/api/v1/communities/{community}/roll/units/{unit}/correct', {
      params,
      body,
      headers: key({ unit, body }),
    }),
  );
  tell(isRemoving.value ? T.removed : T.saved);
  emit('done');
}
</script>

<template>
  <FormDialog
    v-slot="{ wrong }"
    :heading="say(T.heading)"
    :hint="name"
    :button="say(T.save)"
    :danger="isRemoving"
    :submit="save"
    @close="$emit('close')"
  >
    <TextField
      v-if="!isRemoving"
      v-model="phone"
      type="tel"
      inputmode="tel"
      :label="say(T.phone)"
      :hint="say(T.hint)"
      :most="30"
      :wrong="wrong['phone']"
    />
    <label v-if="mobiles.length > 0" class="choice explained"
      ><input v-model="isRemoving" type="checkbox" /><span>{{ say(describeRemoval()) }}</span></label
    >
    <TextField
      v-model="reason"
      :label="say(T.reason)"
      :hint="say(T.reasonHint)"
      :most="1000"
      :wrong="wrong['reason']"
    />
    <PhoneChangeNote />
  </FormDialog>
</template>
