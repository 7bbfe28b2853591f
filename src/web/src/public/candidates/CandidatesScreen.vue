<script setup lang="ts">
/** The candidates as they are published, and why they stand in this order. */
import { UserRound } from 'lucide';
import { json } from '../../base/api.ts';
import { say } from '../../base/lang.ts';
import { ask, type Schema } from '../../base/asked.ts';
import { day } from '../../base/figures.ts';
import { struckSaid } from '../../base/struck.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import AppIcon from '../../base/parts/AppIcon.vue';
import { linkTo } from '../place.ts';
import { address, now, path, type Poll } from '../poll.ts';
import { takesObjections } from '../states.ts';
import { aboutCandidate } from './about.ts';
import './candidates.css';
import { describeDropped, describeFormsLeftOut } from './dropped.ts';
import OrderPart from './OrderPart.vue';
import { W } from './words.ts';
import CodeFold from '../parts/CodeFold.vue';

const { poll } = defineProps<{ poll: Poll }>();
const struckAt = (index: number) => poll.struck.find(({ candidate }) => candidate === index);
const asked = ask(() => json<Schema<'CandidateList'>>(path('candidates')));
</script>

<template>
  <AskedPart v-slot="{ value }" :asked="asked">
    <p class="small soft">{{ say(W.intro) }}</p>
    <ol class="card candidates">
      <li v-for="(own, index) in value.candidates" :key="index">
        <details>
          <summary class="who">
            <img v-if="own.photo" class="face" :src="address(`candidates/photos/${own.photo}`)" :alt="say(W.photoOf) + own.name" loading="lazy" />
            <span v-else class="face" role="img" :aria-label="say(W.noPhoto)"><AppIcon :icon="UserRound" /></span>
            <h2><span class="ordinal">{{ index + 1 }}</span> <span lang="zh-CN">{{ own.name }}</span></h2>
            <span class="quiet">{{ say(W.resume) }}</span>
            <span class="small soft about">{{ aboutCandidate(own) }}</span>
          </summary>
          <h3>{{ say(W.resume) }}</h3>
          <p class="text" lang="zh-CN">{{ own.resume || '–' }}</p>
          <template v-if="own.plans"><h3>{{ say(W.plans) }}</h3><p class="text" lang="zh-CN">{{ own.plans }}</p></template>
        </details>
        <p v-if="struckAt(index)" class="panel warn">{{ say(struckSaid(struckAt(index)!)) }}</p>
        <template v-for="dropped in value.dropped" :key="dropped.candidate">
          <p v-if="dropped.candidate === index" class="panel warn">{{ say(describeDropped(dropped)) }}</p>
        </template>
      </li>
    </ol>
    <p v-if="value.unchecked_forms + value.dismissed_forms > 0" class="card small">{{ say(describeFormsLeftOut(value)) }}</p>
    <OrderPart :list="value" />
    <CodeFold :name="W.digest" :code="value.digest" />
    <p class="small soft">{{ say(W.published) }} {{ say(day(value.published_at)) }}</p>
    <a v-if="takesObjections(poll, now)" class="button" :href="linkTo('objections', 'candidates')">{{ say(W.object) }}</a>
  </AskedPart>
</template>
