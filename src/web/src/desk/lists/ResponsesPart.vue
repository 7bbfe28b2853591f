<script setup lang="ts">
/**
 * Shows every response to a list, with its evidence. Loading them writes an audit entry, so they are shown only on
 * request.
 */
import AskedPart from '../../base/parts/AskedPart.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { api } from '../client.ts';
import { saveScan } from '../file.ts';
import ListTable from '../parts/ListTable.vue';
import { labelled } from '../words.ts';
import { formatUnits } from './households.ts';
import { listFileUrl, type ListPath, type NamedList } from './list.ts';
import { describeSigning, formatChoices, MARK_LABELS, RESPONSE_STATES, TEXTS } from './words.ts';

const { path } = defineProps<{ path: ListPath; list: NamedList }>();
const responsesQuery = useQuery(() =>
  api.GET('/api/v1/communities/{community}/lists/{list}/lines', { params: { path } }),
);

const [save, { sending, problem }] = useAction((scan: string, name: string) =>
  saveScan(listFileUrl(path, `scans/${scan}`), name),
);
</script>

<template>
  <AskedPart v-slot="{ value: { items } }" :asked="responsesQuery">
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
    <ListTable :headings="[TEXTS.flat, TEXTS.name, TEXTS.answer, TEXTS.evidence]" tabindex="0">
      <tr v-for="response in items" :key="response.id">
        <td>{{ t(formatUnits(response.units)) }}</td>
        <td lang="zh-CN">{{ response.name }}</td>
        <td>
          <span lang="zh-CN">
            {{ response.withdraws ? t(RESPONSE_STATES.withdrawal) : formatChoices(list, response.choices) }}
          </span>
          {{ ' ' }}
          <span v-if="response.status === 'replaced' || response.status === 'lapsed'" class="tag">
            {{ t(RESPONSE_STATES[response.mistyped ? 'mistyped' : response.status]) }}
          </span>
          <div v-if="response.comment" class="text" lang="zh-CN">{{ response.comment.text }}</div>
        </td>
        <td>
          {{ t(describeSigning(response.way, response.at)) }}
          <span v-for="mark in response.marks" :key="mark" class="tag warn">{{ t(MARK_LABELS[mark]) }}</span>
          <small v-if="response.agent" class="apart">{{ t(labelled(TEXTS.agent, response.agent)) }}</small>
          <small v-if="response.entered_by" class="apart">
            {{ t(labelled(TEXTS.enteredBy, response.entered_by)) }}
          </small>
          <button
            v-if="response.scan"
            type="button"
            class="small-button"
            :disabled="sending"
            @click="save(response.scan, formatUnits(response.units).zh)"
          >
            {{ t(TEXTS.scan) }}
          </button>
          <svg
            v-if="response.signature"
            class="list-signature"
            role="img"
            :aria-label="t(TEXTS.signature)"
            viewBox="0 0 600 300"
          >
            <path :d="response.signature" />
          </svg>
        </td>
      </tr>
    </ListTable>
  </AskedPart>
</template>
