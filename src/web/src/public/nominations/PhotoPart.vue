<script setup lang="ts">
/** Takes the nominee's photo and shows it. The service shows it to nobody before the review. */
import { onBeforeUnmount, ref } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { withSecret, type Kept } from '../parts/kept.ts';
import { prepared } from '../parts/photo.ts';
import PhotoPick from '../parts/PhotoPick.vue';
import { W } from './words.ts';

const { kept } = defineProps<{ kept: Kept; isThere: boolean }>();
const emit = defineEmits<{ added: [] }>();
const { sending, problem, send } = useForm();
const taken = ref('');

const add = (file: File): Promise<void> =>
  send(async () => {
    const ready = await prepared(file);
    await fetchJson(`nominations/${encodeURIComponent(kept.number)}/photo`, {
      file: ready,
      headers: withSecret(kept),
      patience: 120_000,
    });
    URL.revokeObjectURL(taken.value);
    taken.value = URL.createObjectURL(ready);
    emit('added');
  });
onBeforeUnmount(() => URL.revokeObjectURL(taken.value));
</script>

<template>
  <p v-if="isThere" class="is-good" role="status"><b>✓ {{ say(W.photoThere) }}</b></p>
  <p v-else>{{ say(W.photoHint) }}</p>
  <img v-if="taken" :src="taken" :alt="say(W.photo)" class="taken" />
  <PhotoPick camera="user" :busy="sending" @picked="add" />
  <FormProblem :problem="problem" />
</template>
