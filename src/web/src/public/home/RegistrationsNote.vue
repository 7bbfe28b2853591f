<script setup lang="ts">
/** Publishes what became of the registrations so far. */
import { computed } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { count } from '../../base/figures.ts';
import { useQuery, type Schema } from '../../base/query.ts';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { path, type Poll } from '../poll.ts';
import { reached } from '../states.ts';

const { poll } = defineProps<{ poll: Poll }>();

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
</script>

<template>
  <p v-if="figures.length > 0" class="card small soft">{{ figures.map(t).join(' ') }}</p>
</template>
