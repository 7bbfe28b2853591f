<script setup lang="ts">
/**
 * Shows the quorum and the majority that a meeting needs, with their legal source. Warns if empty seats affect them.
 */
import { computed } from 'vue';
import { t } from '../../i18n/index.ts';
import LawCitation from '../parts/LawCitation.vue';
import type { Meeting } from './meeting.ts';
import { describeEmptySeats, describeQuorum, TEXTS, TOO_FEW } from './words.ts';

const { meeting } = defineProps<{ meeting: Meeting }>();
const laws = computed(() => {
  const { quorum_law: quorum, majority_law: majority } = meeting.needed;
  return quorum.source === majority.source
    ? [{ law: quorum, label: undefined }]
    : [
        { law: quorum, label: TEXTS.quorumLabel },
        { law: majority, label: TEXTS.majorityLabel },
      ];
});
</script>

<template>
  <p>
    {{ t(describeQuorum(meeting)) }}<small v-for="{ law, label } in laws" :key="law.source">
      <br />{{ label && t(label) }}<LawCitation :law="law" />
    </small>
  </p>
  <p v-if="meeting.has_too_few" class="panel bad">{{ t(TOO_FEW) }}</p>
  <p v-else-if="meeting.needed.agreed < meeting.needed.agreed_of_seats" class="panel warn">
    {{ t(describeEmptySeats(meeting)) }}
  </p>
</template>
