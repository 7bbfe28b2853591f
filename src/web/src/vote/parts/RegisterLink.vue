<script setup lang="ts">
/**
 * Opens a registration, or the form with the slip's flat filled in. The credential stays in this tab's storage and out
 * of the link, which names only the poll to return to.
 */
import { saveIdentity } from '../../base/identity/identity.ts';
import { state, type Poll } from '../voting.ts';

const { poll, number } = defineProps<{ poll: Poll; number?: string | undefined }>();

function fillInFlat(): void {
  if (state.flat && !number) saveIdentity(poll.community, { unit: state.flat, name: '' });
}
</script>

<template>
  <a :href="`/e/${poll.community}#/check/${poll.id}/${number ?? 'new'}`" @click="fillInFlat"><slot /></a>
</template>
