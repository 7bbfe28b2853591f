<script setup lang="ts">
/** Records one stairwell's signature list. Choosing its photo confirms the hand-out to every ticked flat. */
import { computed, reactive } from 'vue';
import { takeFiles } from '../../base/chosen-files.ts';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import { SCANS, uploadDocuments } from '../documents.ts';
import FolderPart from '../parts/FolderPart.vue';
import { usePollPath } from '../parts/place.ts';
import { nameStair } from '../words.ts';
import { HAND_OUT } from './words.ts';

const { stairwell } = defineProps<{ stairwell: Schema<'HandOutStairwell'> }>();
const emit = defineEmits<{ changed: [] }>();

const path = usePollPath();

const pending = computed(() => stairwell.flats.filter(({ handed }) => !handed));
// Flats that an earlier list left out stay unticked until somebody reaches them.
const unticked = reactive(new Set(stairwell.lists.length > 0 ? pending.value.map(({ number }) => number) : []));
const tickedCount = computed(() => pending.value.filter(({ number }) => !unticked.has(number)).length);

function toggle(number: number): void {
  if (!unticked.delete(number)) unticked.add(number);
}

const { sending, problem, key, send } = useForm();

async function record(photos: readonly File[]): Promise<void> {
  const body = { building: stairwell.building, stair: stairwell.stair, except: [...unticked] };
  await send(async () => {
    const { folder } = await api.POST('/api/v1/communities/{community}/polls/{poll}/papers/hand-outs', {
      params: { path, header: key(body) },
      body,
    });
    await uploadDocuments({ ...path, folder }, photos);
  });

  // The hand-out may have been recorded even if its photo was refused.
  emit('changed');
}

async function recordWithPhotos(event: Event): Promise<void> {
  const photos = takeFiles(event);
  if (photos.length > 0) await record(photos);
}
</script>

<template>
  <div class="paper-row" role="group" :aria-label="t(nameStair(stairwell))">
    <h3>
      {{ t(nameStair(stairwell)) }}
      <span class="tag">
        {{ t(HAND_OUT.progress(stairwell.flats.length - pending.length, stairwell.flats.length)) }}
      </span>
    </h3>
    <div v-for="{ number, folder } in stairwell.lists" :key="number" class="side-by-side">
      <span>{{ t(HAND_OUT.list(number)) }}</span>
      <FolderPart v-bind="path" :folder="folder" :name="t(HAND_OUT.list(number))" />
    </div>
    <template v-if="pending.length > 0">
      <div class="side-by-side flat-ticks">
        <label v-for="{ number, room } in pending" :key="number">
          <input type="checkbox" :checked="!unticked.has(number)" @change="toggle(number)" />
          {{ room }}
        </label>
      </div>
      <p v-if="tickedCount > 0" class="actions">
        <label class="button file">
          {{ t(HAND_OUT.record(tickedCount)) }}<input type="file" multiple :accept="SCANS" :disabled="sending" @change="recordWithPhotos" />
        </label>
        <button type="button" class="quiet" :disabled="sending" @click="record([])">
          {{ t(HAND_OUT.withoutPhoto) }}
        </button>
      </p>
    </template>
    <FormProblem :problem="problem" />
  </div>
</template>
