<script setup lang="ts">
/** A paginated table of each community's monthly SMS usage and file storage. */
import { Download } from 'lucide';
import { computed, ref, watch } from 'vue';
import { count } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import MoreRows from '../../base/parts/MoreRows.vue';
import { toQueryString, useQuery, type RowOf } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { formatEnglishMonth } from '../calendar.ts';
import { api } from '../client.ts';
import { saveSheet } from '../file.ts';
import ListTable from '../parts/ListTable.vue';
import FindForm from '../street/FindForm.vue';
import { DESK_TEXTS } from '../words.ts';
import { describeBytes, MIB, ORDERS, TEXTS, type Limit } from './words.ts';

type Row = RowOf<'/api/v1/system/usage/communities'>;

const MONTH_COUNT = 24;
const { currentMonth, revision } = defineProps<{
  /** The current month, such as `2027-03`. */
  currentMonth: string;
  /** Changing this reloads the list. */
  revision: number;
}>();
const emit = defineEmits<{ change: [limit: Limit] }>();

const months = computed(() =>
  Array.from({ length: MONTH_COUNT }, (_, monthsAgo) => {
    const date = new Date(`${currentMonth}-01T00:00:00Z`);
    date.setUTCMonth(date.getUTCMonth() - monthsAgo);
    return date.toISOString().slice(0, 7);
  }),
);

const month = ref(currentMonth);
const order = ref('oldest');
const search = ref('');
const filters = computed(() => ({ month: month.value, order: order.value, ...(search.value && { q: search.value }) }));
const total = useQuery(() => api.GET('/api/v1/system/usage', { params: { query: { month: month.value } } }));
watch([month, () => revision], () => total.again());

const loadPage = (cursor: string | undefined) =>
  api.GET('/api/v1/system/usage/communities', {
    params: { query: { ...filters.value, limit: 20, ...(cursor && { cursor }) } },
  });

function editLimit(row: Row, name: 'sms_per_estate' | 'estate_mib'): void {
  const amount = name === 'estate_mib' ? Math.ceil(row.quota_bytes / MIB) : row.sms_per_day;
  emit('change', { name, amount, isOwn: row.own_limits.includes(name), community: row });
}

const sheetPath = computed(() => `/api/v1/system/usage/communities${toQueryString(filters.value)}`);
const [saveSpreadsheet, { sending, problem }] = useAction(() =>
  saveSheet(sheetPath.value, `${t(TEXTS.communities)} ${month.value}`),
);
</script>

<template>
  <section class="card">
    <header><h2>{{ t(TEXTS.communities) }}</h2></header>
    <div class="filters">
      <select v-model="month" :aria-label="t(TEXTS.month)">
        <option v-for="value in months" :key="value" :value="value">
          {{ t(bilingual(value, formatEnglishMonth(value))) }}
        </option>
      </select>
      <select v-model="order" :aria-label="t(TEXTS.order)">
        <option v-for="(name, value) in ORDERS" :key="value" :value="value">{{ t(name) }}</option>
      </select>
      <button type="button" class="small-button" :disabled="sending" @click="saveSpreadsheet">
        <AppIcon :icon="Download" />{{ t(DESK_TEXTS.saveSheet) }}
      </button>
    </div>
    <FindForm v-model="search" />
    <FormProblem :problem="problem" />
    <p v-if="total.value" class="soft">{{ t(TEXTS.total(total.value.sent_in_month)) }}</p>
    <MoreRows :key="JSON.stringify([filters, revision])" :page="loadPage">
      <template #default="{ rows }">
        <ListTable
          :headings="[TEXTS.community, TEXTS.sentInMonth, TEXTS.sentToday, TEXTS.files]"
          :numbers="[TEXTS.sentInMonth, TEXTS.sentToday, TEXTS.files]"
        >
          <tr v-for="row in rows" :key="row.id">
            <td lang="zh-CN">{{ row.name }}</td>
            <td class="number">{{ count(row.sent_in_month) }}</td>
            <td class="number">
              {{ count(row.sent_today) }} / {{ count(row.sms_per_day) }}
              <button
                type="button"
                class="small-button"
                :aria-label="t(TEXTS.changeMessages(row.name))"
                @click="editLimit(row, 'sms_per_estate')"
              >
                {{ t(TEXTS.change) }}
              </button>
            </td>
            <td class="number">
              {{ describeBytes(row.stored_bytes) }} / {{ describeBytes(row.quota_bytes) }}
              <button
                type="button"
                class="small-button"
                :aria-label="t(TEXTS.changeFiles(row.name))"
                @click="editLimit(row, 'estate_mib')"
              >
                {{ t(TEXTS.change) }}
              </button>
            </td>
          </tr>
        </ListTable>
      </template>
      <template #none><p class="empty">{{ t(TEXTS.noCommunity) }}</p></template>
    </MoreRows>
  </section>
</template>
