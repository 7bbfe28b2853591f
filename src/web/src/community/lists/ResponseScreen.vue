<script setup lang="ts">
/** Stores an owner's input for a consultation, and selects the screen to show. */
import { ref } from 'vue';
import { keepDraft } from '../../base/draft.ts';
import { useHead } from '../../base/frame.ts';
import OwnerGate from '../../base/identity/OwnerGate.vue';
import { PURPOSES } from '../../base/purposes.ts';
import { linkTo } from '../../public/place.ts';
import { communityId, type Community } from '../community.ts';
import { createResponseInput } from './answers.ts';
import type { NamedList, Shares } from './list.ts';
import ListOverview from './ListOverview.vue';
import MyResponse from './MyResponse.vue';
import { needsFreshPass } from './own.ts';

const { list, isOwn } = defineProps<{ list: NamedList; shares: Shares | null; community: Community; isOwn: boolean }>();
defineEmits<{
  /** The consultation has ended since it was loaded. */
  outdated: [];
}>();
const input = ref(createResponseInput(list));
keepDraft(`list.${list.id}`, input.value);

const showList = (): void => location.replace(linkTo('lists', list.id));
useHead(() => ({ title: PURPOSES[list.purpose], back: isOwn ? showList : undefined }));

function clearInput(): void {
  Object.assign(input.value, createResponseInput(list));
}
</script>

<template>
  <OwnerGate
    v-if="isOwn"
    v-slot="{ name, leave }"
    :community="communityId"
    :needs="needsFreshPass(list) ? 'fresh' : 'remembered'"
    @other-owner="clearInput"
  >
    <MyResponse
      v-model="input"
      :list="list"
      :shares="shares"
      :community-name="community.name"
      :name="name"
      :leave="leave"
      @outdated="$emit('outdated')"
    />
  </OwnerGate>
  <ListOverview
    v-else
    v-model="input"
    :list="list"
    :shares="shares"
    :community="community"
    @outdated="$emit('outdated')"
  />
</template>
