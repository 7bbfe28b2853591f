<script setup lang="ts">
/** Previews the notices of a step. The chair approves them only if she has scrolled to their end. */
import { computed, onBeforeUnmount, ref, useTemplateRef, watch, watchEffect } from 'vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { proposeAnswers } from '../notices/answers.ts';
import { describeRound } from '../notices/approval.ts';
import { listCautions } from '../notices/doubts.ts';
import { fillForToday, listPlaceholders } from '../notices/gaps.ts';
import { TEXTS } from '../notices/words.ts';
import NoticeText from '../parts/NoticeText.vue';
import { COLON } from '../words.ts';

const { preview, poll } = defineProps<{ preview: Schema<'StepPreview'>; poll: Schema<'Poll'> }>();
const emit = defineEmits<{ approval: [round: string | undefined] }>();

const notices = computed(() =>
  [{ ...preview, parts: preview.notice }, ...preview.companions].map((notice) => ({
    ...notice,
    parts: fillForToday(notice.parts, proposeAnswers(poll)),
  })),
);
const isComplete = computed(
  () => preview.places.length > 0 && notices.value.every(({ parts }) => listPlaceholders(parts).length === 0),
);
const round = computed(() => describeRound(notices.value, preview.places));

const isWanted = ref(true);
const readRound = ref<string>();
watchEffect(() => emit('approval', isWanted.value ? readRound.value : undefined));

const choice = useTemplateRef<HTMLElement>('choice');
const observer = new IntersectionObserver((entries) => {
  if (entries.some(({ isIntersecting }) => isIntersecting)) readRound.value = round.value;
});
watch([choice, round], () => {
  readRound.value = undefined;
  observer.disconnect();
  if (choice.value) observer.observe(choice.value);
});
onBeforeUnmount(() => observer.disconnect());
</script>

<template>
  <div class="step-notices">
    <template v-for="{ kind, parts, relayed_by: relayedBy } in notices" :key="kind">
      <p v-for="caution in listCautions(kind, parts, poll.convener)" :key="caution.en" class="panel warn">
        {{ t(caution) }}
      </p>
      <NoticeText :kind="kind" :parts="parts" :relayed-by="relayedBy" />
    </template>
    <template v-if="isComplete">
      <p>
        <b>
          {{ t(TEXTS.places) }}{{ t(COLON) }}
        </b>
        <span lang="zh-CN">{{ preview.places.join('、') }}</span>
      </p>
      <p>{{ t(TEXTS.freezeForever) }}</p>
      <label class="choice">
        <input ref="choice" v-model="isWanted" type="checkbox" />{{ t(TEXTS.freezeWithStep) }}
      </label>
    </template>
  </div>
</template>
