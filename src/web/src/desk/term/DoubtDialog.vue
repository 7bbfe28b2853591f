<script setup lang="ts">
/** Asks why a member is no longer on the roll, then opens the matching dialog. */
import { t } from '../../i18n/index.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import type { Action, Member } from './term.ts';
import { describeMissingFromRoll, TEXTS } from './words.ts';

defineProps<{ member: Member }>();
defineEmits<{ close: []; act: [Action] }>();
</script>

<template>
  <DialogFrame :heading="t(describeMissingFromRoll(member.name))" @close="$emit('close')">
    <p>{{ t(TEXTS.doubtHint) }}</p>
    <div class="actions">
      <button type="button" class="button" @click="$emit('act', { kind: 'edit', member })">
        {{ t(TEXTS.stillOwner) }}
      </button>
      <button type="button" class="button" @click="$emit('act', { kind: 'leave', member, cause: 'sold_flat' })">
        {{ t(TEXTS.hasSold) }}
      </button>
    </div>
  </DialogFrame>
</template>
