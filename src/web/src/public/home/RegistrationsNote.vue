<script setup lang="ts">
/** Offers registration until voting ends, and publishes what became of the registrations so far. */
import { computed } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { count } from '../../base/figures.ts';
import { useQuery, type Schema } from '../../base/query.ts';
import { hasPublicAddress, hasSms } from '../../base/service.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { linkTo } from '../place.ts';
import { path, type Poll } from '../poll.ts';
import { reached } from '../states.ts';

const { poll } = defineProps<{ poll: Poll }>();

const TEXTS = {
  how: bilingual('登记一次，就能用手机投票。', 'Register once, and you can vote on your own phone.'),
  start: bilingual('去登记', 'Register'),
};
const describeChecks = (checks: number): Bilingual =>
  bilingual(`工作人员已事先核验 ${count(checks)} 人次。`, `ID checks made in advance: ${count(checks)}.`);

function describeCounts({ approved, waiting, rejected }: Schema<'RegistrationCounts'>): Bilingual {
  const [done, open, returned] = [count(approved), count(waiting), count(rejected)];
  return reached(poll, 'closed')
    ? bilingual(
        `投票截止时，业主登记通过 ${done} 份，还没核对 ${open} 份，退回 ${returned} 份。`,
        `Registrations when voting ended: ${done} approved, ${open} not yet reviewed and ${returned} returned.`,
      )
    : bilingual(
        `业主登记已通过 ${done} 份，等待核对 ${open} 份，退回 ${returned} 份。`,
        `Registrations so far: ${done} approved, ${open} awaiting review and ${returned} returned.`,
      );
}

const counts = useQuery(() => fetchJson(path('registrations'), { fresh: true }));
const figures = computed(() => [
  ...(counts.value && Object.values(counts.value).some((value) => value > 0) ? [describeCounts(counts.value)] : []),
  ...(poll.identity_checks ? [describeChecks(poll.identity_checks)] : []),
]);
const isOffered = computed(() => poll.identity_checks !== undefined && hasPublicAddress() && !reached(poll, 'closed'));
</script>

<template>
  <div v-if="figures.length > 0 || (isOffered && !hasSms())" class="card">
    <template v-if="isOffered">
      <p>{{ t(TEXTS.how) }}</p>
      <a class="button" :href="linkTo('claims')">{{ t(TEXTS.start) }}</a>
    </template>
    <p v-if="figures.length > 0" class="small soft">{{ figures.map(t).join(' ') }}</p>
  </div>
</template>
