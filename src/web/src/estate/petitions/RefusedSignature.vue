<script setup lang="ts">
/**
 * A signature that the service has refused. Flat and name can be corrected, so that the neighbour need not sign again.
 */
import { ref } from 'vue';
import { room } from '../../base/figures.ts';
import FlatField from '../../base/identity/FlatField.vue';
import { say } from '../../base/lang.ts';
import TextField from '../../base/parts/TextField.vue';
import { estateId } from '../estate.ts';
import { correctAndRequeue, removeFromQueue, sendQueued, type QueuedSignature } from './outbox.ts';
import { T } from './words.ts';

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
    <p class="panel bad" role="alert"
      ><b
        >{{ say(T.refusedPrefix) }}{{ say(room(signature.body.unit)) }}
        <span lang="zh-CN">{{ signature.body.name }}</span></b
      ><br />{{ signature.refusal }}</p
    >
    <p class="small">{{ say(T.correctHere) }}</p>
    <FlatField v-model="unit" :community="estateId" />
    <TextField v-model="name" :label="say(T.name)" :most="60" />
    <button type="submit" class="button main">{{ say(T.sendAgain) }}</button>
    <template v-if="asksToDiscard">
      <p class="panel warn small" role="alert">{{ say(T.discardWarning) }}</p>
      <button type="button" class="button danger" @click="removeFromQueue(signature)">{{
        say(T.confirmDiscard)
      }}</button>
    </template>
    <button v-else type="button" class="quiet" @click="asksToDiscard = true">{{ say(T.discardSignature) }}</button>
  </form>
</template>
