<script setup lang="ts">
/** Shows a supervisor the text that was taken down. Opening it is logged. */
import { Paperclip } from 'lucide';
import type { Annex } from '../../base/annex.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import AskedPart from '../../base/parts/AskedPart.vue';
import FormProblem from '../../base/parts/FormProblem.vue';
import { useQuery } from '../../base/query.ts';
import { describeTakeDown, type TakeDownMark } from '../../base/take-down.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { moment } from '../calendar.ts';
import { api } from '../client.ts';
import { saveScan } from '../file.ts';
import DialogFrame from '../parts/DialogFrame.vue';
import { DESK_TEXTS } from '../words.ts';
import { SUBJECTS, TEXTS, type Subject } from './words.ts';

const { community, mark } = defineProps<{ community: string; subject: Subject; mark: TakeDownMark }>();
const emit = defineEmits<{ close: [] }>();
const copyQuery = useQuery(() =>
  api.GET('/api/v1/communities/{community}/take-downs/{take_down}', {
    params: { path: { community, take_down: mark.id } },
  }),
);
const [save, { sending, problem }] = useAction(({ title, sha256 }: Annex) =>
  saveScan(`/api/v1/communities/${community}/take-downs/${mark.id}/annexes/${sha256}`, title),
);
</script>

<template>
  <DialogFrame :heading="t(SUBJECTS[subject])" :hint="t(describeTakeDown(mark))" @close="emit('close')">
    <AskedPart v-slot="{ value: copy }" :asked="copyQuery">
      <h3 lang="zh-CN">{{ copy.title }}</h3>
      <p class="text" lang="zh-CN">{{ copy.text }}</p>
      <p v-for="annex in copy.annexes" :key="annex.sha256">
        <button type="button" class="small-button" :disabled="sending" @click="save(annex)">
          <AppIcon :icon="Paperclip" /> <span lang="zh-CN">{{ annex.title }}</span>
        </button>
      </p>
      <FormProblem :problem="problem" />
      <p><b>{{ t(TEXTS.takenBy) }}</b> <span lang="zh-CN">{{ copy.taken_by }}</span></p>
      <p class="text"><b>{{ t(TEXTS.givenReason) }}</b> {{ copy.reason || t(TEXTS.noReason) }}</p>
      <h3>{{ t(TEXTS.readers) }}</h3>
      <p v-for="(reader, index) in copy.readers" :key="`reader ${index}`">
        {{ reader.name }} · {{ t(moment(reader.at)) }}
      </p>
    </AskedPart>
    <div class="actions">
      <button type="button" class="button" @click="emit('close')">{{ t(DESK_TEXTS.close) }}</button>
    </div>
  </DialogFrame>
</template>
