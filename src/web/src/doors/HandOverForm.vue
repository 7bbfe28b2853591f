<script setup lang="ts">
/** Records a delivery with its evidence: the recipient, their relationship to the owner, a signature and a photo. */
import { Camera } from 'lucide';
import { computed, ref, shallowRef } from 'vue';
import AppIcon from '../base/parts/AppIcon.vue';
import ChoiceField from '../base/parts/ChoiceField.vue';
import { toChoices } from '../base/parts/choices.ts';
import TextField from '../base/parts/TextField.vue';
import type { Schema } from '../base/query.ts';
import { t, type Bilingual } from '../i18n/index.ts';
import type { Note } from './homes.ts';
import { encodePhoto, explainUnusablePhoto } from './photo.ts';
import SignaturePad from './SignaturePad.vue';
import { OUTCOMES, RELATIONS, SIGNATURES, TEXTS } from './words.ts';

const { slip, photoRule } = defineProps<{ slip: string; photoRule: Schema<'PhotoRule'> }>();
const emit = defineEmits<{ note: [Note] }>();
const DELIVERY_METHODS = ['in_person', 'household', 'letterbox'] as const;
const way = ref<(typeof DELIVERY_METHODS)[number] | ''>('in_person');
const relation = ref('');
const name = ref('');
const signed = ref('stub');
const signature = ref('');
const photo = ref('');
const hasRecipient = computed(() => way.value !== 'letterbox');
const needsPhoto = computed(
  () => photoRule === 'always' || (photoRule === 'unsigned' && (!hasRecipient.value || signed.value === 'none')),
);
const complaint = shallowRef<Bilingual>();
const encoding = ref(false);

async function takePhoto(event: Event): Promise<void> {
  const file = (event.target as HTMLInputElement).files?.[0];
  if (!file) return;
  encoding.value = true;
  photo.value = await encodePhoto(file);
  encoding.value = false;
  complaint.value = photo.value ? undefined : await explainUnusablePhoto(file);
}

function submit(): void {
  const signsOnScreen = hasRecipient.value && signed.value === 'glass';
  complaint.value =
    signsOnScreen && !signature.value
      ? TEXTS.signHere
      : needsPhoto.value && !photo.value
        ? TEXTS.photoNeeded
        : undefined;
  if (complaint.value || !way.value) return;

  // Remove invisible characters now. The server would reject them, possibly hours later.
  const typed = name.value.replace(/[\p{C}\s]+/gu, ' ').trim();
  const recipient = {
    signed_stub: signed.value === 'stub',
    ...(signsOnScreen && { signature: signature.value }),
    ...(way.value === 'household' && { relation: relation.value, ...(typed && { name: typed }) }),
  };

  emit('note', {
    outcome: way.value,
    slip,
    ...(hasRecipient.value && { recipient }),
    ...(photo.value && { photo: photo.value }),
  });
}
</script>

<template>
  <form class="fills" @submit.prevent="submit">
    <ChoiceField
      v-model="way"
      :label="t(TEXTS.whom)"
      :choices="DELIVERY_METHODS.map((value) => ({ value, name: t(OUTCOMES[value]) }))"
    />
    <template v-if="way === 'household'">
      <ChoiceField
        v-model="relation"
        :label="t(TEXTS.relation)"
        :choices="RELATIONS.map((own) => ({ value: own.zh, name: t(own) }))"
      />
      <TextField v-model="name" :label="t(TEXTS.name)" :most="40" optional />
    </template>
    <template v-if="hasRecipient">
      <ChoiceField v-model="signed" :label="t(TEXTS.signed)" :choices="toChoices(SIGNATURES)" />
      <SignaturePad v-if="signed === 'glass'" v-model="signature" />
    </template>
    <template v-if="needsPhoto || photo || !hasRecipient">
      <p class="hint">{{ t(TEXTS.photoHint) }}</p>
      <label class="button">
        <input class="unseen" type="file" accept="image/*" capture="environment" @change="takePhoto" />
        <AppIcon :icon="Camera" />{{ t(TEXTS.photo) }}
      </label>
      <img v-if="photo" class="view" :src="`data:image/jpeg;base64,${photo}`" alt="" />
    </template>
    <div class="foot">
      <p v-if="complaint" class="panel bad" role="alert">{{ t(complaint) }}</p>
      <button type="submit" class="button main" :disabled="encoding">{{ t(TEXTS.save) }}</button>
    </div>
  </form>
</template>
