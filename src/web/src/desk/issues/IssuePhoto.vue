<script setup lang="ts">
/** A photo of an issue. Loading it writes an audit entry. */
import { onBeforeUnmount } from 'vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { download } from '../client.ts';

const { path } = defineProps<{ path: string; name: string }>();
let objectUrl = '';
const photo = useQuery(async () => (objectUrl = URL.createObjectURL(await download(path))));
onBeforeUnmount(() => URL.revokeObjectURL(objectUrl));
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="photo"><img class="issue-photo" :src="value" :alt="name" /></AskedPart>
</template>
