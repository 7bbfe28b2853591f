<script setup lang="ts">
/** The evidence files of a list that has ended. */
import { computed } from 'vue';
import { query } from '../../base/asked.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { describeProvedFrom, T as PUBLIC } from '../../estate/lists/words.ts';
import { download } from '../client.ts';
import { saveBytes } from '../file.ts';
import { listFileUrl, type ListPath, type NamedList } from './list.ts';
import { T } from './words.ts';

const { path, list } = defineProps<{ path: ListPath; list: NamedList }>();
const evidenceStartNote = computed(() => describeProvedFrom(list));
const { sending, problem, send } = useForm();
const saveFullEvidence = (): Promise<void> =>
  send(async () =>
    saveBytes(await download(listFileUrl(path, 'evidence.zip')), `${list.title} ${say(T.evidenceFile)}.zip`),
  );
</script>

<template>
  <section v-if="list.signed_end" class="card">
    <h2>{{ say(T.evidenceFile) }}</h2>
    <p
      >{{ say(T.evidenceNote) }} {{ say(PUBLIC.evidenceLimits) }}
      {{ evidenceStartNote ? say(evidenceStartNote) : '' }}</p
    >
    <div class="actions">
      <a
        class="button"
        :href="`/verify${query({ estate: path.community, list: path.list })}`"
        target="_blank"
        rel="noopener"
        >{{
          say(PUBLIC.checkResult)
        }}</a
      >
      <button type="button" class="button" :disabled="sending" @click="saveFullEvidence">{{
        say(T.saveFullEvidence)
      }}</button>
      <small>{{ say(T.fullEvidenceHint) }} {{ say(T.ownLineHint) }}</small>
    </div>
    <p v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</p>
  </section>
  <p v-else class="soft small">{{ say(PUBLIC.noEvidence) }}</p>
</template>
