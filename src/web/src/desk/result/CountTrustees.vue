<script setup lang="ts">
/** Whom the count waits for, and the chair's words to remind them. */
import { computed } from 'vue';
import { ask, type Schema } from '../../base/asked.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { api, read } from '../client.ts';
import TrusteesPart from '../opening/TrusteesPart.vue';
import { rolesIn, usePlace } from '../work.ts';

const { community, count } = defineProps<{ community: string; count: Schema<'CountShown'> }>();
defineEmits<{ changed: [] }>();
const place = usePlace();
const leads = computed(() => rolesIn(place.community.value).includes('chair'));
const asked = ask(() =>
  read(
    api.GET('/api/v1/communities/{community}/polls/{poll}/trustees', {
      params: { path: { community, poll: count.poll } },
    }),
  ),
);
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="asked">
    <TrusteesPart
      :community="community"
      :poll="count.poll"
      :title="count.title"
      :table="value"
      :count="count"
      :leads="leads"
      @changed="$emit('changed')"
    />
  </AskedPart>
</template>
