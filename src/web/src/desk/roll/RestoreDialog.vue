<script setup lang="ts">
/** Before an older version of the roll becomes the newest again: what that means, and why. */
import { ref } from 'vue';
import { said } from '../../audit/said.ts';
import { ask } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import EffectsNote from '../parts/EffectsNote.vue';
import { labelled, W } from '../words.ts';
import { versionName } from './words.ts';

const { community, version, number, base } = defineProps<{
  community: string;
  version: string;
  number: number;
  /** The newest version. */
  base: string;
}>();
const emit = defineEmits<{ close: []; done: [] }>();
const T = {
  restore: said('恢复', 'Restore'),
  means: said(
    '名册回到这一版的内容，成为新的一版。后来的版本都还在，也可以再恢复。手机号不分版本，每位业主仍用最后登记的号码；名册上的业主换了，手机号就跟着人换。已经发出会议公告的表决不受影响。',
    'The roll gets the content of this version, as a new version. The later ones are kept and can be restored, too. Each owner keeps the phone number that was entered last, so a flat’s number changes with its owner. Votes whose meeting was announced keep their roll.',
  ),
  reason: said('为什么', 'Why'),
};
const effects = ask(() =>
  read(
    api.GET('/api/v1/communities/{community}/roll/versions/{version}/preview', {
      params: { path: { community, version } },
    }),
  ),
);
const reason = ref('');
const { sending, problem, wrong, key, send } = useForm();
const restore = (): Promise<void> =>
  send(async () => {
    const body = { base, reason: reason.value };
    await read(
      api.POST('/api/v1/communities/{community}/roll/versions/{version}/restore', {
        params: { path: { community, version } },
        body,
        headers: key({ version, body }),
      }),
    );
    emit('done');
  });
</script>

<template>
  <DialogFrame :heading="say(labelled(T.restore, versionName(number)))" @close="$emit('close')">
    <form @submit.prevent="restore">
      <FormProblem :problem="problem" />
      <p>{{ say(T.means) }}</p>
      <AskedPart v-slot="{ value }" :asked="effects"><EffectsNote :effects="value" /></AskedPart>
      <TextField v-model="reason" :label="say(T.reason)" :most="1000" :wrong="wrong['reason']" />
      <div class="actions">
        <button type="submit" class="button main" :disabled="sending">{{ say(T.restore) }}</button>
        <button type="button" class="button" @click="$emit('close')">{{ say(W.cancel) }}</button>
      </div>
    </form>
  </DialogFrame>
</template>
