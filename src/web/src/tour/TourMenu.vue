<script setup lang="ts">
/** Lets the visitor look around in each role, or start over. */
import { ref } from 'vue';
import { act } from '../demo/action.ts';
import { locale, type Bilingual } from '../i18n/index.ts';
import { enterConsole, restart } from './actions.ts';
import { tour } from './report.ts';
import { TEXTS } from './words.ts';

const emit = defineEmits<{ close: [] }>();

const t = (words: Bilingual): string => words[locale.value];
const isConfirming = ref(false);

function run(work: () => Promise<void>): void {
  emit('close');
  void work();
}

const openConsole = (): Promise<void> => act(TEXTS.chairSees, () => enterConsole('chair', ''));
</script>

<template>
  <div class="demo-roles tour-menu">
    <div v-if="isConfirming">
      <p>{{ t(TEXTS.restartDeletes) }}</p>
      <button type="button" class="demo-button lit" @click="run(restart)">
        <span>{{ t(TEXTS.confirmRestart) }}</span>
      </button>
      <button type="button" class="demo-button" @click="emit('close')"><span>{{ t(TEXTS.keep) }}</span></button>
    </div>
    <template v-else>
      <template v-if="tour.report?.election">
        <a :href="`/p/${tour.report.election.poll}`">
          <b>{{ t(TEXTS.asOwner) }}</b> <span>{{ t(TEXTS.ownerSees) }}</span>
        </a>
        <button type="button" @click="run(openConsole)">
          <b>{{ t(TEXTS.asChair) }}</b> <span>{{ t(TEXTS.chairSees) }}</span>
        </button>
        <a href="/verify"><b>{{ t(TEXTS.asAuditor) }}</b> <span>{{ t(TEXTS.auditorSees) }}</span></a>
      </template>
      <div>
        <a class="demo-button" href="/"><span>{{ t(TEXTS.front) }}</span></a>
        <a class="demo-button" href="/help/chair#method"><span>{{ t(TEXTS.realElection) }}</span></a>
        <button type="button" class="demo-button" @click="isConfirming = true">
          <span>{{ t(TEXTS.restart) }}</span>
        </button>
      </div>
    </template>
  </div>
</template>
