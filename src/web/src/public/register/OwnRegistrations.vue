<script setup lang="ts">
/**
 * Leads from other screens to this browser's registrations, and straight to a ballot that needs no slip. The slot is
 * shown instead if there are none.
 */
import { computed } from 'vue';
import { listRegistrations } from '../../base/identity/registrations.ts';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { linkTo } from '../place.ts';
import BallotButton from './BallotButton.vue';
import HeldRow from './HeldRow.vue';
import './register.css';
import { loadRegistry, needsNoSlip } from './registry.ts';

const { community } = defineProps<{ community: string }>();

const HEADING = bilingual('我的登记', 'My registration');

// Most visitors hold none, and the screen around this is useful even if the request fails.
const query = useQuery(async () => ((await listRegistrations(community)).length > 0 ? loadRegistry(community) : null));

/** Between polls, a registration that has ended needs no attention. */
const shown = computed(
  () => query.value?.held.filter(({ enrolment }) => query.value?.poll ?? enrolment.stage !== 'ended') ?? [],
);

/** Whether the buttons here open the ballots of all these owners in a poll. */
function replacesSlip(poll: string): boolean {
  const registry = query.value;
  return (
    registry?.poll?.id === poll && shown.value.length > 0 && shown.value.every((held) => needsNoSlip(registry, held))
  );
}
defineExpose({ replacesSlip });
</script>

<template>
  <section v-if="query.value && shown.length > 0" class="card lines register-held" aria-labelledby="own-registrations">
    <h2 id="own-registrations">{{ t(HEADING) }}</h2>
    <template v-for="registration in shown" :key="registration.number">
      <HeldRow :registration="registration" :href="`/e/${community}${linkTo('register', registration.number)}`" />
      <BallotButton
        v-if="query.value.poll?.state === 'open' && needsNoSlip(query.value, registration)"
        :poll="query.value.poll.id"
        :registration="registration"
      />
    </template>
  </section>
  <slot v-else-if="query.value !== undefined || query.problem" />
</template>
