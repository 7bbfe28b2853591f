<script setup lang="ts">
/**
 * A signature that the service has refused. Flat and name can be corrected, so that the neighbour need not sign again.
 */
import { ref } from 'vue';
import { room } from '../../base/figures.ts';
import FlatField from '../../base/identity/FlatField.vue';
import TextField from '../../base/parts/TextField.vue';
import { t } from '../../i18n/index.ts';
import { communityId } from '../community.ts';
import { correctAndRequeue, removeFromQueue, sendQueued, type QueuedSignature } from './outbox.ts';
import { TEXTS } from './words.ts';

const { signature } = defineProps<{ signature: QueuedSignature }>();
const unit = ref(signature.body.unit);
const name = ref(signature.body.name);
const asksToDiscard = ref(false);

function sendAgain(): void {
  correctAndRequeue(signature, unit.value, name.value.trim());
  void sendQueued(signature.petition);
}
</script>

<template>
  <form class="card petition-entry" @submit.prevent="sendAgain">
    <p class="panel bad" role="alert">
      <b>
        {{ t(TEXTS.refusedPrefix) }}{{ t(room(signature.body.unit)) }}
        <span lang="zh-CN">{{ signature.body.name }}</span>
      </b>
      <br />{{ signature.refusal }}
    </p>
    <p class="small">{{ t(TEXTS.correctHere) }}</p>
    <FlatField v-model="unit" :community="communityId" />
    <TextField v-model="name" :label="t(TEXTS.name)" :most="60" />
    <button type="submit" class="button main">{{ t(TEXTS.sendAgain) }}</button>
    <template v-if="asksToDiscard">
      <p class="panel warn small" role="alert">{{ t(TEXTS.discardWarning) }}</p>
      <button type="button" class="button danger" @click="removeFromQueue(signature)">
        {{ t(TEXTS.confirmDiscard) }}
      </button>
    </template>
    <button v-else type="button" class="quiet" @click="asksToDiscard = true">{{ t(TEXTS.discardSignature) }}</button>
  </form>
</template>
