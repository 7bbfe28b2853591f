<script setup lang="ts">
/**
 * Shows the quorum and the majority that a meeting needs, with their legal source. Warns if empty seats affect them.
 */
import { computed } from 'vue';
import { say } from '../../base/lang.ts';
import { citeLaw } from '../law.ts';
import type { Meeting } from './meeting.ts';
import { describeQuorum, T, TOO_FEW, describeEmptySeats } from './words.ts';

const { meeting } = defineProps<{ meeting: Meeting }>();
const laws = computed(() => {
  const { quorum_law: quorum, majority_law: majority } = meeting.needed;
  return quorum.source === majority.source
    ? [{ law: quorum, label: undefined }]
    : [
        { law: quorum, label: T.quorumLabel },
        { law: majority, label: T.majorityLabel },
      ];
});
</script>

<template>
  <p
    >{{ say(describeQuorum(meeting))
    }}<small v-for="{ law, label } in laws" :key="law.source"
      ><br />{{ label && say(label) }}{{ say(citeLaw(law)) }}</small
    ></p
  >
  <p v-if="meeting.has_too_few" class="panel bad">{{ say(TOO_FEW) }}</p>
  <p v-else-if="meeting.needed.agreed < meeting.needed.agreed_of_seats" class="panel warn">{{
    say(describeEmptySeats(meeting))
  }}</p>
</template>
