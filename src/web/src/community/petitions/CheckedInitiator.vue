<script setup lang="ts">
/** Has a petition's initiator checked in person, and then lets them continue with one button. */
import { useForm, type Form } from '../../base/form.ts';
import type { ClaimedIdentity } from '../../base/identity/identity.ts';
import OwnerGate from '../../base/identity/OwnerGate.vue';
import { useSession } from '../../base/identity/session.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t, type Bilingual } from '../../i18n/index.ts';
import { communityId } from '../community.ts';
import { TEXTS } from './words.ts';

const { submit } = defineProps<{
  heading: Bilingual;
  label: Bilingual;
  /** `headers` contains the owner's fresh token. */
  submit: (headers: Record<string, string>, owner: ClaimedIdentity, key: Form['key']) => Promise<void>;
}>();
defineSlots<{ default?(): unknown }>();

const { withPass } = useSession(communityId);
const { sending, problem, key, send } = useForm();

const goOn = (owner: ClaimedIdentity): Promise<void> =>
  send(() => withPass(({ headers }) => submit(headers, owner, key)));
</script>

<template>
  <OwnerGate v-slot="{ name, flat }" :community="communityId" needs="fresh_check">
    <h1 tabindex="-1">{{ t(heading) }}</h1>
    <p><b lang="zh-CN">{{ name }}</b></p>
    <slot />
    <p class="panel warn small">{{ t(TEXTS.onlyThisPhone) }}</p>
    <FormProblem :problem="problem" />
    <div class="foot">
      <button type="button" class="button main" :disabled="sending" @click="goOn({ name, unit: flat })">
        {{ t(label) }}
      </button>
    </div>
  </OwnerGate>
</template>
