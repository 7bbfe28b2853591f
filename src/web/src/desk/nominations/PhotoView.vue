<script setup lang="ts">
/** A nominee's photo, which only the staff can load. */
import { onBeforeUnmount, ref, shallowRef, watch } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';
import { download } from '../client.ts';

const { path, alt } = defineProps<{
  /** The photo's URL path, starting with `/api/v1/`. */
  path: string;
  alt: string;
}>();
const objectUrl = shallowRef('');
const failed = ref(false);

function releaseObjectUrl(): void {
  if (objectUrl.value) URL.revokeObjectURL(objectUrl.value);
  objectUrl.value = '';
}

watch(
  () => path,
  async (requestedPath) => {
    const photo = await download(requestedPath, 'image/jpeg').catch(() => undefined);
    if (requestedPath !== path) return;

    releaseObjectUrl();
    failed.value = photo === undefined;
    if (photo) objectUrl.value = URL.createObjectURL(photo);
  },
  { immediate: true },
);
onBeforeUnmount(releaseObjectUrl);

const FAILED = bilingual('照片没有读出来，请刷新页面', 'The photo did not load; reload the page');
</script>

<template>
  <img v-if="objectUrl" class="portrait" :src="objectUrl" :alt="alt" width="96" height="128" />
  <div v-else-if="failed" class="portrait none">{{ t(FAILED) }}</div>
  <div v-else class="portrait"></div>
</template>
