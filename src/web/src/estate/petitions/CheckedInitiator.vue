<script setup lang="ts">
/** Has a petition's initiator checked in person, and then lets them continue with one button. */
import type { Said } from '../../audit/said.ts';
import { useForm, type Form } from '../../base/form.ts';
import type { ClaimedIdentity } from '../../base/identity/identity.ts';
import OwnerGate from '../../base/identity/OwnerGate.vue';
import { useSession } from '../../base/identity/session.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { estateId } from '../estate.ts';
import { T } from './words.ts';

const { submit } = defineProps<{
  heading: Said;
  label: Said;
  /** `headers` contains the owner's fresh token. */
  submit: (headers: Record<string, string>, owner: ClaimedIdentity, key: Form['key']) => Promise<void>;
}>();
defineSlots<{ default?(): unknown }>();

const { withPass } = useSession(estateId);
const { sending, problem, key, send } = useForm();

const goOn = (owner: ClaimedIdentity): Promise<void> =>
  send(() => withPass(({ headers }) => submit(headers, owner, key)));
</script>

<template>
  <OwnerGate v-slot="{ name, flat }" :community="estateId" needs="fresh_check">
    <h1 tabindex="-1">{{ say(heading) }}</h1>
    <p><b lang="zh-CN">{{ name }}</b></p>
    <slot />
    <p class="panel warn small">{{ say(T.onlyThisPhone) }}</p>
    <FormProblem :problem="problem" />
    <div class="foot">
      <button type="button" class="button main" :disabled="sending" @click="goOn({ name, unit: flat })">{{
        say(label)
      }}</button>
    </div>
  </OwnerGate>
</template>
