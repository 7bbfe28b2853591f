<script setup lang="ts">
/** An office's staff and open invitations. */
import { UserPlus } from 'lucide';
import { ref, shallowRef } from 'vue';
import type { Said } from '../../audit/said.ts';
import { ask, type RowOf, type Schema } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { api, read } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import LinkCard from '../parts/LinkCard.vue';
import { invitationWords, resetWords } from '../people/invitation-words.ts';
import { T as PEOPLE } from '../people/words.ts';
import { useRepeat } from '../repeat.ts';
import { quiet } from '../told.ts';
import { readWhole } from '../whole.ts';
import { W } from '../words.ts';
import type { Office } from './offices.ts';
import { T } from './words.ts';

type Colleague = RowOf<'/api/v1/offices/{office}/staff'>;

const { office } = defineProps<{ office: Office }>();
const path = { office: office.id };
const paged = (cursor: string | undefined) => ({ params: { path, query: { limit: 200, ...(cursor && { cursor }) } } });
const asked = ask(async () => {
  const [staff, invitations] = await Promise.all([
    readWhole((cursor) => read(api.GET('/api/v1/offices/{office}/staff', paged(cursor)))),
    readWhole((cursor) => read(api.GET('/api/v1/offices/{office}/invitations', paged(cursor)))),
  ]);
  return { staff, open: invitations.filter(({ state }) => state === 'open') };
});
useRepeat(
  () => Boolean(asked.value?.open.length),
  () => asked.again(),
);

const invitee = ref('');
const shown = shallowRef<{ link: Schema<'Link'>; words: Said; resetFor?: string }>();
const leaving = shallowRef<Colleague>();
const { sending, problem, wrong, key, send } = useForm();
const change = (request: () => Promise<unknown>): Promise<void> =>
  send(async () => {
    await request();
    // The message that suggested inviting somebody no longer applies.
    quiet();
    await asked.again();
  });
const invite = (): Promise<void> =>
  change(async () => {
    const body = { name: invitee.value.trim() };
    const link = await read(api.POST('/api/v1/offices/{office}/invitations', { params: { path, header: key(body) }, body }));
    shown.value = { link, words: invitationWords(office.name, 'supervisor', link.link, body.name) };
    invitee.value = '';
  });
const reset = ({ account, login, name }: Colleague): Promise<void> =>
  send(async () => {
    const link = await read(api.POST('/api/v1/offices/{office}/staff/{account}/reset', { params: { path: { ...path, account }, header: key(account) } }));
    shown.value = { link, words: resetWords(login, link.link), resetFor: name };
  });
const withdraw = (invitation: string): Promise<void> =>
  change(() => api.DELETE('/api/v1/offices/{office}/invitations/{invitation}', { params: { path: { ...path, invitation } } }));
function remove({ account }: Colleague): Promise<void> {
  leaving.value = undefined;
  return change(() => api.DELETE('/api/v1/offices/{office}/staff/{account}', { params: { path: { ...path, account } } }));
}
</script>

<template>
  <section class="card">
    <header
      ><h2>{{ say(T.staff) }}</h2><p>{{ say(T.staffHint) }}</p></header
    >
    <FormProblem :problem="problem" />
    <AskedPart v-slot="{ value: { staff, open } }" :asked="asked">
      <ul class="list">
        <li v-for="one in staff" :key="one.account">
          <span class="grow"><strong lang="zh-CN">{{ one.name }}</strong> <small>{{ one.login }}</small></span>
          <button type="button" class="small-button" :disabled="sending" @click="reset(one)">{{ say(T.reset) }}</button>
          <button type="button" class="small-button" :disabled="sending" @click="leaving = one">{{ say(T.remove) }}</button>
        </li>
        <li v-for="{ id, name } in open" :key="id">
          <span class="grow"><strong lang="zh-CN">{{ name }}</strong> <small>{{ say(T.invited) }}</small></span>
          <button type="button" class="small-button" :disabled="sending" @click="withdraw(id)">{{ say(T.withdraw) }}</button>
        </li>
      </ul>
    </AskedPart>
    <form novalidate @submit.prevent="invite">
      <TextField v-model="invitee" :label="say(T.invitee)" :most="40" optional :wrong="wrong['name']" />
      <button type="submit" class="button main" :disabled="sending">{{ say(T.invite) }}</button>
    </form>
    <DialogFrame v-if="shown" :heading="shown.resetFor ?? say(PEOPLE.linkReady)" :icon="shown.resetFor ? undefined : UserPlus" @close="shown = undefined">
      <LinkCard :link="shown.link.link" :words="shown.words" :until="shown.link.expires_at" @done="shown = undefined" />
    </DialogFrame>
    <DialogFrame v-if="leaving" :heading="leaving.name" @close="leaving = undefined">
      <p>{{ say(T.removeStaff) }}</p>
      <div class="actions">
        <button type="button" class="button danger" @click="remove(leaving)">{{ say(T.remove) }}</button>
        <button type="button" class="button" @click="leaving = undefined">{{ say(W.cancel) }}</button>
      </div>
    </DialogFrame>
  </section>
</template>
