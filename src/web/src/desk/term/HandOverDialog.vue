<script setup lang="ts">
/** Confirms a hand-over. It offers the documents to pass on, and warns about who will lose access. */
import { computed, shallowRef } from 'vue';
import { useForm } from '../../base/form.ts';
import FormProblem from '../../base/parts/FormProblem.vue';
import { t } from '../../i18n/index.ts';
import { api, download } from '../client.ts';
import { saveDownload } from '../file.ts';
import { linkTo } from '../link.ts';
import SheetView from '../parts/SheetView.vue';
import { usePlace } from '../work.ts';
import FormDialog from '../parts/FormDialog.vue';
import type { Outlook, Term } from './term.ts';
import { listNames, TEXTS } from './words.ts';

const { community, term, outlook } = defineProps<{ community: string; term: Term; outlook: Outlook }>();
defineEmits<{ close: []; done: [] }>();
const { community: currentCommunity } = usePlace();
/** The poll that elected this committee, if it has not been filed yet. */
const unfiledPoll = computed(() => currentCommunity.value?.polls.find(({ poll }) => poll === term.poll)?.poll);

const { sending, problem, send } = useForm();
/** The printout replaces the dialog, because an open modal would block clicks on it. */
const sheet = shallowRef<string>();
const showSheet = (): Promise<void> =>
  send(async () => {
    sheet.value = await (await download(`/api/v1/communities/${community}/terms/${term.id}/hand-over/print`)).text();
  });

const saveBundle = (poll: string): Promise<void> =>
  send(() => saveDownload(`/api/v1/communities/${community}/polls/${poll}/filing/bundle`, t(TEXTS.bundleName)));

const handOver = (): Promise<unknown> =>
  api.POST('/api/v1/communities/{community}/terms/{term}/hand-over', {
    params: { path: { community, term: term.id } },
  });
</script>

<template>
  <SheetView v-if="sheet" :html="sheet" :name="t(TEXTS.handOverSheet)" @close="sheet = undefined" />
  <FormDialog
    v-else
    :heading="t(TEXTS.handOver)"
    :hint="t(TEXTS.handOverCheck)"
    :submit="handOver"
    @close="$emit('close')"
    @done="$emit('done')"
  >
    <p v-if="outlook.caller_leaves" class="panel warn"><strong>{{ t(TEXTS.handOverSelf) }}</strong></p>
    <FormProblem :problem="problem" />
    <ul class="list">
      <li v-if="term.poll && !term.has_ended && (unfiledPoll || outlook.caller_leaves)">
        <span class="grow">{{ t(unfiledPoll ? TEXTS.notFiled : TEXTS.keepBundle) }}</span>
        <RouterLink v-if="unfiledPoll" class="button" :to="linkTo('filing', community, unfiledPoll)">
          {{ t(TEXTS.toFiling) }}
        </RouterLink>
        <button v-else type="button" class="button" :disabled="sending" @click="saveBundle(term.poll)">
          {{ t(TEXTS.saveBundle) }}
        </button>
      </li>
      <li>
        <span class="grow">{{ t(TEXTS.signSheet) }}</span>
        <button type="button" class="button" :disabled="sending" @click="showSheet">
          {{ t(TEXTS.printHandOver) }}
        </button>
      </li>
    </ul>
    <p v-if="outlook.leaving?.length">
      {{ t(TEXTS.handOverEffect) }}<strong>{{ t(listNames(outlook.leaving)) }}</strong>
    </p>
    <p v-else>{{ t(TEXTS.handOverNobody) }}</p>
  </FormDialog>
</template>
