<script setup lang="ts">
/** An office's staff and open invitations. */
import { UserPlus } from 'lucide';
import { ref, shallowRef } from 'vue';
import { useForm } from '../../base/form.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import TextField from '../../base/parts/TextField.vue';
import { useQuery, type RowOf, type Schema } from '../../base/query.ts';
import { t, type Bilingual } from '../../i18n/index.ts';
import { api, readAll } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import LinkCard from '../parts/LinkCard.vue';
import { invitationWords, resetWords } from '../people/invitation-words.ts';
import { TEXTS as PEOPLE } from '../people/words.ts';
import { useRepeat } from '../repeat.ts';
import { quiet } from '../told.ts';
import { DESK_TEXTS } from '../words.ts';
import type { Office } from './offices.ts';
import { TEXTS } from './words.ts';

type Colleague = RowOf<'/api/v1/offices/{office}/staff'>;

const { office } = defineProps<{ office: Office }>();
const path = { office: office.id };

const staffQuery = useQuery(async () => {
  const [staff, invitations] = await Promise.all([
    readAll('/api/v1/offices/{office}/staff', { path }),
    readAll('/api/v1/offices/{office}/invitations', { path }),
  ]);
  return { staff, open: invitations.filter(({ state }) => state === 'open') };
});
useRepeat(
  () => Boolean(staffQuery.value?.open.length),
  () => staffQuery.again(),
);

const invitee = ref('');
const shownLink = shallowRef<{ link: Schema<'Link'>; words: Bilingual; resetFor?: string }>();
const colleagueToRemove = shallowRef<Colleague>();
const { sending, problem, wrong, key, send } = useForm();

const sendAndReload = (request: () => Promise<unknown>): Promise<void> =>
  send(async () => {
    await request();
    // The message that suggested inviting somebody no longer applies.
    quiet();
    await staffQuery.again();
  });

const invite = (): Promise<void> =>
  sendAndReload(async () => {
    const body = { name: invitee.value.trim() };
    const link = await api.POST('/api/v1/offices/{office}/invitations', { params: { path, header: key(body) }, body });
    shownLink.value = { link, words: invitationWords(office.name, 'supervisor', link.link, body.name) };
    invitee.value = '';
  });

const resetPassword = ({ account, login, name }: Colleague): Promise<void> =>
  send(async () => {
    const link = await api.POST('/api/v1/offices/{office}/staff/{account}/reset', {
      params: { path: { ...path, account }, header: key(account) },
    });
    shownLink.value = { link, words: resetWords(login, link.link), resetFor: name };
  });

const withdrawInvitation = (invitation: string): Promise<void> =>
  sendAndReload(() =>
    api.DELETE('/api/v1/offices/{office}/invitations/{invitation}', { params: { path: { ...path, invitation } } }),
  );

function removeColleague({ account }: Colleague): Promise<void> {
  colleagueToRemove.value = undefined;
  return sendAndReload(() =>
    api.DELETE('/api/v1/offices/{office}/staff/{account}', { params: { path: { ...path, account } } }),
  );
}
</script>

<template>
  <section class="card">
    <header>
      <h2>{{ t(TEXTS.staff) }}</h2>
      <p>{{ t(TEXTS.staffHint) }}</p>
    </header>
    <FormProblem :problem="problem" />
    <AskedPart v-slot="{ value: { staff, open } }" :asked="staffQuery">
      <ul class="list">
        <li v-for="colleague in staff" :key="colleague.account">
          <span class="grow">
            <strong lang="zh-CN">{{ colleague.name }}</strong> <small>{{ colleague.login }}</small>
          </span>
          <button type="button" class="small-button" :disabled="sending" @click="resetPassword(colleague)">
            {{ t(TEXTS.resetPassword) }}
          </button>
          <button type="button" class="small-button" :disabled="sending" @click="colleagueToRemove = colleague">
            {{ t(TEXTS.removeFromStaff) }}
          </button>
        </li>
        <li v-for="{ id, name } in open" :key="id">
          <span class="grow">
            <strong lang="zh-CN">{{ name }}</strong> <small>{{ t(TEXTS.invitationPending) }}</small>
          </span>
          <button type="button" class="small-button" :disabled="sending" @click="withdrawInvitation(id)">
            {{ t(TEXTS.withdrawInvitation) }}
          </button>
        </li>
      </ul>
    </AskedPart>
    <form novalidate @submit.prevent="invite">
      <TextField v-model="invitee" :label="t(TEXTS.invitee)" :most="40" optional :wrong="wrong['name']" />
      <button type="submit" class="button main" :disabled="sending">{{ t(TEXTS.createInvitation) }}</button>
    </form>
    <DialogFrame
      v-if="shownLink"
      :heading="shownLink.resetFor ?? t(PEOPLE.linkReady)"
      :icon="shownLink.resetFor ? undefined : UserPlus"
      @close="shownLink = undefined"
    >
      <LinkCard
        :link="shownLink.link.link"
        :words="shownLink.words"
        :until="shownLink.link.expires_at"
        @done="shownLink = undefined"
      />
    </DialogFrame>
    <DialogFrame v-if="colleagueToRemove" :heading="colleagueToRemove.name" @close="colleagueToRemove = undefined">
      <p>{{ t(TEXTS.removeStaff) }}</p>
      <div class="actions">
        <button type="button" class="button danger" @click="removeColleague(colleagueToRemove)">
          {{ t(TEXTS.removeFromStaff) }}
        </button>
        <button type="button" class="button" @click="colleagueToRemove = undefined">{{ t(DESK_TEXTS.cancel) }}</button>
      </div>
    </DialogFrame>
  </section>
</template>
