<script setup lang="ts">
/** Asks for confirmation before finalising a notice. It shows the full text and warns that it cannot be changed. */
import { Stamp } from 'lucide';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import type { Versioned } from '../client.ts';
import { namesPreparatoryGroup } from '../next-vote/leftovers.ts';
import FormDialog from '../parts/FormDialog.vue';
import NoticeText from '../parts/NoticeText.vue';
import { listLikelyMistakes } from './doubts.ts';
import { freeze } from './freeze.ts';
import { listWarnings } from './known.ts';
import { T } from './words.ts';

const { path, own } = defineProps<{
  path: { community: string; poll: string; notice: string };
  own: Versioned<Schema<'Notice'>>;
  convener: string;
}>();
defineEmits<{ close: []; done: [] }>();

async function confirm(): Promise<void> {
  await freeze(path, own.version);
}
</script>

<template>
  <FormDialog
    :heading="say(T.freeze)"
    :hint="say(T.freezePublic)"
    :icon="Stamp"
    :submit="confirm"
    :button="say(T.freeze)"
    :close-label="say(T.freezeBack)"
    @done="$emit('done')"
    @close="$emit('close')"
  >
    <p class="panel warn"><strong>{{ say(T.freezeForever) }}</strong></p>
    <p v-for="warning in listWarnings(own.value)" :key="warning" class="panel warn">{{ warning }}</p>
    <p v-for="doubt in listLikelyMistakes(own.value.parts)" :key="doubt.en" class="panel warn">{{ say(doubt) }}</p>
    <p v-if="own.value.kind === 'group_formed'" class="panel">{{ say(T.checkGroup) }}</p>
    <p v-else-if="namesPreparatoryGroup({ convener, contact: own.value.parts })" class="panel warn">{{
      say(T.staleContact)
    }}</p>
    <p>{{ say(T.freezeRead) }}</p>
    <NoticeText :kind="own.value.kind" :parts="own.value.parts" :relayed-by="own.value.relayed_by" />
  </FormDialog>
</template>
