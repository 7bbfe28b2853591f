<script setup lang="ts">
/** Manages one staff member: shows their phone number, resets their password or removes a role. */
import { computed, ref, shallowRef } from 'vue';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import LinkCard from '../parts/LinkCard.vue';
import { useCommunity } from '../parts/place.ts';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import { labelled, ROLES } from '../words.ts';
import type { Grant } from '../screen.ts';
import { resetWords } from './invitation-words.ts';
import type { Colleague } from './staff.ts';
import { TEXTS } from './words.ts';

const { assignments, revocableRoles, mayStepDown } = defineProps<{
  /** One entry for each role that this person has in the community. */
  assignments: readonly Colleague[];
  /** The roles that the user may revoke. */
  revocableRoles: readonly Grant[];
  /** Whether another chair would remain. */
  mayStepDown: boolean;
}>();
const emit = defineEmits<{ close: []; done: [] }>();

const { community, hasRole } = useCommunity();

const person = assignments[0];
const isSelf = person?.account === session.me?.id;
const removable = computed(() =>
  assignments.filter(
    (assignment) => revocableRoles.includes(assignment.role) || (isSelf && mayStepDown && assignment.role === 'chair'),
  ),
);
const { sending, problem, key, send } = useForm();

const phone = ref<string | null>();
const revealPhone = (): Promise<void> =>
  send(async () => {
    if (!person) return;
    const body = { purpose: 'call' };
    const params = { path: { community, account: person.account } };
    phone.value =
      (await api.POST('/api/v1/communities/{community}/staff/{account}/contact', { params, body })).phone ?? null;
  });

const link = shallowRef<Schema<'Link'>>();
const createResetLink = (): Promise<void> =>
  send(async () => {
    if (!person) return;
    const params = { path: { community, account: person.account }, header: key('reset') };
    link.value = await api.POST('/api/v1/communities/{community}/staff/{account}/reset', { params });
  });

const remove = ({ account, name, role, version }: Colleague): Promise<void> =>
  send(async () => {
    const header = { 'If-Match': `"${version}"` };
    if (role === 'property_company')
      await api.DELETE('/api/v1/communities/{community}/company-staff/{account}', {
        params: { path: { community, account } },
      });
    else
      await api.DELETE('/api/v1/communities/{community}/staff/{account}/roles/{role}', {
        params: { path: { community, account, role }, header },
      });

    // The user may have just lost access to this community.
    if (isSelf && !revocableRoles.includes(role)) return location.assign('/desk');

    const roleName = ROLES[role];
    tell(bilingual(`${name}不再是${roleName.zh}`, `${name} is no longer ${roleName.en}`));
    emit('done');
  });
</script>

<template>
  <DialogFrame v-if="person" :heading="person.name" @close="$emit('close')">
    <FormProblem :problem="problem" />
    <LinkCard
      v-if="link"
      :link="link.link"
      :words="resetWords(person.login, link.link)"
      :until="link.expires_at"
      @done="$emit('close')"
    />
    <template v-else>
      <p>{{ t(labelled(TEXTS.login, person.login)) }}</p>
      <template v-if="hasRole('chair', 'member', 'supervisor') && !isSelf && person.role !== 'property_company'">
        <h3>{{ t(TEXTS.phone) }}</h3>
        <p v-if="phone === null">{{ t(TEXTS.noPhone) }}</p>
        <p v-else-if="phone"><a :href="`tel:${phone}`">{{ phone }}</a></p>
        <button v-else type="button" class="button" :disabled="sending" @click="revealPhone">
          {{ t(TEXTS.look) }}
        </button>
      </template>
      <template v-if="!isSelf && assignments.every((assignment) => revocableRoles.includes(assignment.role))">
        <h3>{{ t(TEXTS.forgot) }}</h3>
        <p class="hint">{{ t(TEXTS.resetHint) }}</p>
        <button type="button" class="button" :disabled="sending" @click="createResetLink">{{ t(TEXTS.reset) }}</button>
      </template>
      <template v-if="removable.length > 0">
        <h3>{{ t(TEXTS.remove) }}</h3>
        <p class="hint">{{ t(isSelf ? TEXTS.stepDownHint : TEXTS.removeHint) }}</p>
        <button
          v-for="assignment in removable"
          :key="assignment.role"
          type="button"
          class="button danger"
          :disabled="sending"
          @click="remove(assignment)"
        >
          {{ t(labelled(TEXTS.remove, ROLES[assignment.role])) }}
        </button>
      </template>
    </template>
  </DialogFrame>
</template>
