<script setup lang="ts">
/** Shows today's SMS usage, the service's limits and the usage of each community. */
import { computed, shallowRef, watch } from 'vue';
import { count } from '../../base/figures.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { api } from '../client.ts';
import ListTable from '../parts/ListTable.vue';
import CommunityUsage from './CommunityUsage.vue';
import LimitDialog from './LimitDialog.vue';
import { describeBytes, LIMITS, MIB, SHARES, TEXTS, type Limit, type LimitName } from './words.ts';

const NAMES: readonly LimitName[] = ['sms_per_day', 'sms_per_estate', 'estate_mib', 'database_mib'];

const { revision } = defineProps<{
  /** Changing this reloads the figures. */
  revision: number;
}>();
const emit = defineEmits<{ changed: [] }>();
const usage = useQuery(() => api.GET('/api/v1/system/usage'));
const limits = computed((): Limit[] => {
  const { value } = usage;
  return value ? NAMES.map((name) => ({ name, amount: value[name], isOwn: value.own_limits.includes(name) })) : [];
});
const editedLimit = shallowRef<Limit>();
watch(
  () => revision,
  () => usage.again(),
);

function describeAmount({ name, amount }: Limit): string {
  if (amount === undefined) return t(TEXTS.notSet);
  return name.endsWith('_mib') ? describeBytes(amount * MIB) : count(amount);
}

function reload(): void {
  editedLimit.value = undefined;
  emit('changed');
}
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="usage">
    <div class="grid halves system-cards">
      <section class="card">
        <header><h2>{{ t(TEXTS.heading) }}</h2></header>
        <p v-if="value.free_bytes === undefined" class="panel warn">{{ t(TEXTS.roomUnknown) }}</p>
        <p v-else class="soft">
          {{ t(TEXTS.room(describeBytes(value.free_bytes), describeBytes(value.reserved_bytes))) }}
        </p>
        <ul class="list">
          <li v-for="limit in limits" :key="limit.name">
            <div class="grow">
              <b>{{ t(LIMITS[limit.name].name) }}</b>
              <p>{{ describeAmount(limit) }}</p>
            </div>
            <button
              type="button"
              class="small-button"
              :aria-label="`${t(TEXTS.change)} ${t(LIMITS[limit.name].name)}`"
              @click="editedLimit = limit"
            >
              {{ t(TEXTS.change) }}
            </button>
          </li>
        </ul>
      </section>
      <section class="card">
        <header><h2>{{ t(TEXTS.today) }}</h2></header>
        <ListTable
          :headings="[TEXTS.purpose, TEXTS.sent, TEXTS.limit]"
          :numbers="[TEXTS.sent, TEXTS.limit]"
          :label="TEXTS.today"
        >
          <tr v-for="{ share, sent, limit } in value.today" :key="share">
            <td>{{ t(SHARES[share]) }}</td>
            <td class="number">{{ count(sent) }}</td>
            <td class="number">{{ limit === undefined ? t(TEXTS.noLimit) : count(limit) }}</td>
          </tr>
        </ListTable>
      </section>
    </div>
    <CommunityUsage :current-month="value.month" :revision="revision" @change="editedLimit = $event" />
  </AskedPart>
  <LimitDialog v-if="editedLimit" :limit="editedLimit" @close="editedLimit = undefined" @saved="reload" />
</template>
