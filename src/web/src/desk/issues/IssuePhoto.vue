<script setup lang="ts">
/** A photo of an issue. Fetching it is a look that the service records. */
import { onBeforeUnmount } from 'vue';
import { ask } from '../../base/asked.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { download } from '../client.ts';

const { path } = defineProps<{ path: string; name: string }>();
let address = '';
const photo = ask(async () => (address = URL.createObjectURL(await download(path))));
onBeforeUnmount(() => URL.revokeObjectURL(address));
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="photo"><img class="issue-photo" :src="value" :alt="name" /></AskedPart>
</template>
