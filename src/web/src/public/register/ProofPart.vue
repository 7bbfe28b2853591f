<script setup lang="ts">
/** Adds proof of ownership. It is offered to everybody, because the page must not reveal who is on the roll. */
import { Check, Plus } from 'lucide';
import { computed, useId } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { takeFiles } from '../../base/chosen-files.ts';
import { useForm } from '../../base/form.ts';
import { withKey } from '../../base/identity/registrations.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import UploadQueueNote from '../../base/parts/UploadQueueNote.vue';
import { service } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { attachFile, MAX_FILES, toClaimRoute } from '../claims/claims.ts';
import { useFileChoice } from '../parts/file-choice.ts';
import { refresh, type Registration, type Registry } from './registry.ts';

const { registry, registration } = defineProps<{
  registry: Registry;
  registration: Registration;
  wrong?: string | undefined;
}>();
const isBusy = defineModel<boolean>('isBusy');

const TEXTS = {
  offer: bilingual('刚买或继承的，加拍证明', 'New owner or heir? Add proof'),
  ask: bilingual('再拍一张房产证或购房合同', 'Add your deed or contract'),
  more: bilingual('再加一张证明', 'Add another page'),
  sending: bilingual('正在传证明…', 'Sending your proof…'),
  remove: bilingual('删除', 'Remove'),
};
const describeFile = (position: number): Bilingual =>
  bilingual(`第 ${position} 张证明已收到`, `Proof ${position} received`);

const id = useId();
const { problem, send } = useForm();
const { complaint, choose } = useFileChoice('documents');
const files = computed(() => registration.claim.files);
const label = computed(() => {
  if (files.value.length > 0) return TEXTS.more;
  return registry.offer.needs_proof ? TEXTS.ask : TEXTS.offer;
});

/** Reloads the list even after an error, because only the response may have been lost. */
const change = (request: () => Promise<unknown>): Promise<void> =>
  send(async () => {
    await request().finally(() => refresh(registry));
  });

async function add(event: Event): Promise<void> {
  const [picked] = takeFiles(event);
  if (!picked) return;

  isBusy.value = true;
  await choose(picked, (file) =>
    change(() => attachFile({ number: registration.number, secret: registration.key }, file)),
  );
  isBusy.value = false;
}

const remove = (file: string): Promise<void> =>
  change(() =>
    fetchJson(`${toClaimRoute(registration)}/files/${encodeURIComponent(file)}`, {
      method: 'DELETE',
      headers: withKey(registration),
    }),
  );
</script>

<template>
  <div v-if="!service.demo && registration.claim.state !== 'confirmed'" class="register-proof field" :class="{ wrong }">
    <p v-for="(file, index) in files" :key="file.id" class="row small">
      <span class="grow is-good"><AppIcon :icon="Check" /> {{ t(describeFile(index + 1)) }}</span>
      <button
        v-if="registration.claim.state === 'open'"
        type="button"
        class="quiet"
        :aria-label="`${t(TEXTS.remove)} ${index + 1}`"
        @click="remove(file.id)"
      >
        {{ t(TEXTS.remove) }}
      </button>
    </p>
    <template v-if="isBusy">
      <p role="status">{{ t(TEXTS.sending) }}</p>
      <UploadQueueNote />
    </template>
    <template v-else-if="files.length < MAX_FILES">
      <input :id="id" class="unseen" type="file" accept="image/*,application/pdf" @change="add" />
      <label :for="id" class="button">
        <AppIcon :icon="Plus" />{{ t(label) }}
      </label>
    </template>
    <p v-if="complaint ?? wrong" class="complaint" role="alert">{{ complaint ? t(complaint) : wrong }}</p>
    <FormProblem :problem="problem" />
  </div>
</template>
