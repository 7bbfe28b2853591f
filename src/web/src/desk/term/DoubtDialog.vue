<script setup lang="ts">
/** Asks why a member is no longer on the roll, then opens the matching dialog. */
import { say } from '../../base/lang.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import type { Action, Member } from './term.ts';
import { describeMissingFromRoll, T } from './words.ts';

defineProps<{ member: Member }>();
defineEmits<{ close: []; act: [Action] }>();
</script>

<template>
  <DialogFrame :heading="say(describeMissingFromRoll(member.name))" @close="$emit('close')">
    <p>{{ say(T.doubtHint) }}</p>
    <div class="actions">
      <button type="button" class="button" @click="$emit('act', { kind: 'edit', member })">{{
        say(T.stillOwner)
      }}</button>
      <button type="button" class="button" @click="$emit('act', { kind: 'leave', member, cause: 'sold_flat' })">{{
        say(T.hasSold)
      }}</button>
    </div>
  </DialogFrame>
</template>
