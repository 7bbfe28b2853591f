<script setup lang="ts">
/** Shows which trustees still have to sign or decrypt, with reminders that the chair can send. */
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery, type Schema } from '../../base/query.ts';
import { api } from '../client.ts';
import TrusteesPart from '../opening/TrusteesPart.vue';
import { usePlace } from '../work.ts';

const { community, count } = defineProps<{ community: string; count: Schema<'CountShown'> }>();
defineEmits<{ changed: [] }>();
const { isChair } = usePlace();
const trustees = useQuery(() =>
  api.GET('/api/v1/communities/{community}/polls/{poll}/trustees', {
    params: { path: { community, poll: count.poll } },
  }),
);
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="trustees">
    <TrusteesPart
      :community="community"
      :poll="count.poll"
      :title="count.title"
      :table="value"
      :count="count"
      :may-manage="isChair"
      @changed="$emit('changed')"
    />
  </AskedPart>
</template>
