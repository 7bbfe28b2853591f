<script setup lang="ts">
/** The tour's first screen: its five steps, and the choice of roll. */
import { ArrowRight, CircleCheck, FileSpreadsheet, Laptop, QrCode, ShieldCheck } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { action } from '../../demo/action.ts';
import { t } from '../../i18n/index.ts';
import houses from '../../start/houses.svg?inline';
import candidates from '../pictures/candidates.svg?inline';
import portrait from '../pictures/portrait.svg?inline';
import { STEPS } from '../steps.ts';
import { begin } from './onward.ts';
import RollPicker from './RollPicker.vue';
import { fileProblem } from './upload.ts';
import { TEXTS } from './words.ts';

defineProps<{ canUpload: boolean }>();
</script>

<template>
  <div class="hero">
    <div class="wrap">
      <div class="words">
        <h1>{{ t(TEXTS.title) }}</h1>
        <p class="tour-lead">{{ t(TEXTS.lead) }}</p>
        <div class="tour-start">
          <button type="button" class="button main" @click="begin({ order: 'sample' })">
            {{ t(TEXTS.startSample) }}<AppIcon :icon="ArrowRight" class="after" />
          </button>
          <RollPicker v-if="canUpload" class="button">
            <AppIcon :icon="FileSpreadsheet" />{{ t(TEXTS.useOwn) }}
          </RollPicker>
          <p v-else class="soft">{{ t(TEXTS.ownNeedsComputer) }}</p>
        </div>
      </div>
      <div class="houses"><img :src="houses" alt="" /></div>
    </div>
  </div>

  <div class="wrap">
    <p v-if="action.problem" class="panel bad tour-problem" role="alert">{{ action.problem }}</p>
    <div v-else-if="fileProblem" class="panel bad tour-problem" role="alert">
      <p><b>{{ fileProblem }}</b></p>
      <p>{{ t(TEXTS.fileNeeds) }}</p>
    </div>
    <ol class="tour-five">
      <li v-for="({ title, role }, index) in STEPS" :key="index">
        <div class="tour-figure" aria-hidden="true">
          <div v-if="index === 0" class="tour-form">
            <p>{{ t(TEXTS.sampleFlat) }}</p>
            <p>
              {{ t(TEXTS.sampleName) }}<AppIcon :icon="CircleCheck" class="is-good" />
            </p>
          </div>
          <div v-else-if="index === 1" class="tour-self row">
            <img :src="portrait" alt="" />
            <p class="grow">
              <b>{{ t(TEXTS.you) }}</b>
              <i />
              <i />
              <i />
            </p>
          </div>
          <div v-else-if="index === 2"><img :src="candidates" alt="" /></div>
          <div v-else-if="index === 3" class="tour-code"><AppIcon :icon="QrCode" /></div>
          <div v-else class="tour-tally">
            <b class="is-good"><AppIcon :icon="ShieldCheck" /> {{ t(TEXTS.verified) }}</b>
            <i />
            <i />
            <i />
          </div>
        </div>
        <div class="tour-caption">
          <span class="count" aria-hidden="true">{{ index + 1 }}</span>
          <h2>{{ t(title) }}</h2>
          <p class="soft">{{ t(role) }}</p>
        </div>
      </li>
    </ol>
  </div>

  <div class="tour-promise">
    <p class="wrap soft"><AppIcon :icon="Laptop" /> {{ t(TEXTS.promise) }}</p>
  </div>
</template>
