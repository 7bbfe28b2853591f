<script setup lang="ts">
/** Participation by people and by area, each against its two thirds. All that the bars show stands beside them in words. */
import { said, type Said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import ShareMeter from '../../base/parts/ShareMeter.vue';
import type { Side } from '../turnout/quorum.ts';
import '../turnout/turnout.css';

const { brief = false } = defineProps<{ sides: readonly Side[]; /** Without the figures below the bars. */ brief?: boolean }>();
const needs = (least: Said): Said => said(`需要 ${least.zh}`, `Quorum: ${least.en}`);
</script>

<template>
  <div v-for="side in sides" :key="side.name.en" class="turnout-share">
    <p>
      <span>{{ say(side.name) }} <strong>{{ side.share }}</strong></span>
      <b :class="side.isEnough ? 'is-good' : 'is-warn'">{{ say(side.gap) }}</b>
    </p>
    <ShareMeter :part="side.part" :whole="side.whole" :needed="(side.whole * 2) / 3" />
    <p v-if="!brief" class="soft small"><span>{{ say(side.figures) }}</span> <span>{{ say(needs(side.needed)) }}</span></p>
  </div>
</template>
