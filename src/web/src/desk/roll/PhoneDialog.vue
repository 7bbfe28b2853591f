<script setup lang="ts">
/** Replaces or removes the mobile numbers of one owner. Landlines stay. */
import { ref } from 'vue';
import { said } from '../../audit/said.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import PhoneChangeNote from '../parts/PhoneChangeNote.vue';
import { tell } from '../told.ts';
import { W } from '../words.ts';

const { community, unit, names, name, mobiles } = defineProps<{
  community: string;
  /** The unit's id. */
  unit: string;
  /** All owners of the unit. A correction that left one out would take them off the roll. */
  names: readonly string[];
  name: string;
  /** Those that the owner has now. */
  mobiles: readonly string[];
}>();
const emit = defineEmits<{ close: []; done: [] }>();
const T = {
  heading: said('改手机号', 'Change the phone number'),
  phone: said('新的手机号', 'New number'),
  hint: said(
    '新号码换掉原来的手机号，座机不变。只有已经锁定名册的不记名表决换不了，那一次还用原来的手机号。',
    'It replaces the old mobile numbers; landlines stay. Only secret ballots whose roll is frozen still use the old ones.',
  ),
  reason: said('依据', 'Supporting document'),
  reasonHint: said('例：业主本人带身份证来更改', 'For example: the owner came with their ID card'),
  save: said('保存', 'Save'),
  saved: said('已保存新的手机号。', 'The new number is saved.'),
  removed: said('已删除手机号。', 'The number is removed.'),
};
const REMOVE = () =>
  said(
    `${mobiles.join('、')} 已经不是这位业主的，又没有新号码：删除（座机不变）`,
    `${mobiles.join(', ')} is no longer this owner’s, and there is no new number: remove it (landlines stay)`,
  );
const [phone, reason, removes] = [ref(''), ref(''), ref(false)];
const { sending, problem, wrong, key, send } = useForm();

const save = (): Promise<void> =>
  send(async () => {
    // A blank would remove the number too, so it is sent as what it is: no number.
    const change = { phone: removes.value ? '' : phone.value.trim() || '-', replaces_phones: true };
    const body = {
      reason: reason.value,
      leave_out: false,
      owners: names.map((own) => ({ name: own, ...(own === name && change) })),
    };
    const params = { path: { community, unit } };
    await read(
      api.POST('/api/v1/communities/{community}/roll/units/{unit}/correct', {
        params,
        body,
        headers: key({ unit, body }),
      }),
    );
    tell(removes.value ? T.removed : T.saved);
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(T.heading)" :hint="name" @close="$emit('close')">
    <form @submit.prevent="save">
      <FormProblem :problem="problem" />
      <TextField
        v-if="!removes"
        v-model="phone"
        type="tel"
        inputmode="tel"
        :label="say(T.phone)"
        :hint="say(T.hint)"
        :most="30"
        :wrong="wrong['phone']"
      />
      <label v-if="mobiles.length > 0" class="choice explained"
        ><input v-model="removes" type="checkbox" /><span>{{ say(REMOVE()) }}</span></label
      >
      <TextField
        v-model="reason"
        :label="say(T.reason)"
        :hint="say(T.reasonHint)"
        :most="1000"
        :wrong="wrong['reason']"
      />
      <PhoneChangeNote />
      <div class="actions">
        <button type="submit" class="button" :class="removes ? 'danger' : 'main'" :disabled="sending">{{
          say(T.save)
        }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
