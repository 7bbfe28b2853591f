<script setup lang="ts">
/** Lets the owner sign out or switch to another family member. */
import { LogOut, ShieldOff, Users } from 'lucide';
import { computed, ref } from 'vue';
import { useForm } from '../../base/form.ts';
import { useHead } from '../../base/frame.ts';
import { findByName, forgetRegistration, listRegistrations } from '../../base/identity/registrations.ts';
import { useSession } from '../../base/identity/session.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import GoRow from '../../base/parts/GoRow.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { communityId } from '../community.ts';
import { TEXTS } from './words.ts';

const { name } = defineProps<{ name: string }>();
useHead(() => ({ title: TEXTS.leave }));
const session = useSession(communityId);
const { sending, problem, send } = useForm();

const registration = useQuery(async () => findByName(await listRegistrations(communityId), name));
const forgetsRegistration = ref(false);
const hint = computed(() => {
  if (forgetsRegistration.value) return TEXTS.losesRegistration;
  if (registration.value?.claim.enrolment?.own?.opens_home) return TEXTS.staysRegistered;
  return session.owner?.check ? TEXTS.signOutCheckedHint : TEXTS.signOutHint;
});

const signOut = (): Promise<void> =>
  send(async () => {
    const held = registration.value;
    if (held && forgetsRegistration.value) await forgetRegistration(held.claim.number, held.key);
    await session.signOut();
    location.replace(linkTo(''));
  });

/** Clears the selected owner, so that `OwnerGate` asks who is using the phone. */
function changeOwner(): void {
  session.choose();
  location.replace(linkTo('me'));
}
</script>

<template>
  <h1 tabindex="-1">{{ t(bilingual(`现在是${name}`, `Signed in as ${name}`)) }}</h1>
  <div class="card lines">
    <GoRow :icon="Users" :label="TEXTS.otherPerson" @click="changeOwner" />
  </div>
  <label v-if="registration.value" class="choice small">
    <input v-model="forgetsRegistration" type="checkbox" />
    <span>{{ t(TEXTS.alsoForget) }}</span>
  </label>
  <div class="card lines">
    <GoRow :icon="LogOut" :disabled="sending" @click="signOut">
      <span class="grow">
        {{ t(TEXTS.signOut) }}
        <span class="soft below">{{ t(hint) }}</span>
      </span>
    </GoRow>
    <GoRow :icon="ShieldOff" :href="linkTo('me', 'leave-all')">
      <span class="grow">{{ t(TEXTS.signOutAll) }} <span class="soft below">{{ t(TEXTS.signOutAllHint) }}</span></span>
    </GoRow>
  </div>
  <FormProblem :problem="problem" />
</template>
