<script setup lang="ts">
/** The evidence files of a list that has ended. */
import { computed } from 'vue';
import { toQueryString } from '../../base/query.ts';
import { describeProvedFrom, TEXTS as PUBLIC } from '../../community/lists/words.ts';
import { t } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { saveDownload } from '../file.ts';
import { listFileUrl, type ListPath, type NamedList } from './list.ts';
import { TEXTS } from './words.ts';

const { path, list } = defineProps<{ path: ListPath; list: NamedList }>();
const evidenceStartNote = computed(() => describeProvedFrom(list));
const [saveFullEvidence, { sending, problem }] = useAction(() =>
  saveDownload(listFileUrl(path, 'evidence.zip'), `${list.title} ${t(TEXTS.evidenceFile)}.zip`),
);
</script>

<template>
  <section v-if="list.signed_end" class="card">
    <h2>{{ t(TEXTS.evidenceFile) }}</h2>
    <p>
      {{ t(TEXTS.evidenceNote) }}
      {{ t(PUBLIC.evidenceLimits) }}
      {{ evidenceStartNote ? t(evidenceStartNote) : '' }}
    </p>
    <div class="actions">
      <a
        class="button"
        :href="`/verify${toQueryString({ estate: path.community, list: path.list })}`"
        target="_blank"
        rel="noopener"
      >
        {{ t(PUBLIC.checkResult) }}
      </a>
      <button type="button" class="button" :disabled="sending" @click="saveFullEvidence">
        {{ t(TEXTS.saveFullEvidence) }}
      </button>
      <small>{{ t(TEXTS.fullEvidenceHint) }} {{ t(TEXTS.ownLineHint) }}</small>
    </div>
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
  </section>
  <p v-else class="soft small">{{ t(PUBLIC.noEvidence) }}</p>
</template>
