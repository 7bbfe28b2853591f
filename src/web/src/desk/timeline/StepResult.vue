<script setup lang="ts">
/** Summarises the result that a step is about to publish or make final. */
import { computed } from 'vue';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { listCurrentItems, summarizeResult } from '../../public/result/current.ts';
import DisclosureNote from '../../public/result/DisclosureNote.vue';
import OutcomeTag from '../../public/result/OutcomeTag.vue';
import { sortRemarks } from '../../public/result/remarks.ts';
import type { Result } from '../../public/result/shape.ts';

const { result, lot } = defineProps<{ result: Result; lot: Schema<'TieLot'> | null }>();
const headline = computed(() => summarizeResult(result, lot).headline);
</script>

<template>
  <section class="step-result">
    <h3>{{ t(headline) }}</h3>
    <p v-for="({ item, outcome, elected }, index) in listCurrentItems(result, lot)" :key="index" class="row">
      <span class="grow" lang="zh-CN">
        {{ item.title }}
        <b v-if="elected.length > 0">
          <br />{{ elected.join('、') }}
        </b>
      </span>
      <OutcomeTag :outcome="outcome" />
    </p>
    <DisclosureNote :remarks="sortRemarks(result)" />
  </section>
</template>
