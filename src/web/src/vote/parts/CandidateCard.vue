<script setup lang="ts">
/** A candidate: number, photo, name, building, one line; the résumé opens below. A tap anywhere else on the card chooses. */
import { computed, ref } from 'vue';
import { buildingOf } from '../../base/candidate.ts';
import { say } from '../../base/lang.ts';
import { struckSaid, type Struck } from '../../base/struck.ts';
import type { Candidate } from '../asks.ts';
import { pollOf } from '../slip.ts';
import { T } from './item-words.ts';

const { candidate, label, number = 0, chosen = false, choosable = false, struck = undefined } = defineProps<{
  candidate: Candidate;
  label: string;
  number?: number;
  chosen?: boolean;
  choosable?: boolean;
  /** If the candidate cannot be elected any more. */
  struck?: Struck | undefined;
}>();
defineEmits<{ choose: [] }>();

const photo = computed(() => candidate.photo && `/api/v1/public/polls/${pollOf(location.pathname)}/candidates/photos/${candidate.photo}`);
const broken = ref(false);
const brief = computed(() => [buildingOf(candidate), candidate.occupation].filter(Boolean).join(' · '));
const facts = computed(() => [buildingOf(candidate), `${candidate.age_band} ${T.age.zh}`, candidate.political_status, candidate.occupation].filter(Boolean).join(' · '));
</script>

<template>
  <div class="candidate" :class="{ chosen }">
    <component :is="choosable ? 'button' : 'div'" :type="choosable ? 'button' : undefined" class="person" :aria-pressed="choosable ? chosen : undefined" @click="choosable && $emit('choose')">
      <span v-if="choosable" class="mark square" aria-hidden="true"></span>
      <img v-if="photo && !broken" class="face photo" :src="photo" alt="" width="50" height="60" @error="broken = true" />
      <span class="who">
        <span class="name"><span v-if="number" class="no">{{ number }}</span> <span lang="zh-CN">{{ label }}</span></span>
        <span v-if="chosen" class="told">{{ say(T.chosen) }}</span>
        <span class="facts" lang="zh-CN">{{ brief }}</span>
        <strong v-if="struck" class="struck">{{ say(struckSaid(struck)) }}</strong>
      </span>
    </component>
    <details>
      <summary>{{ say(T.resume) }}<span class="unseen" lang="zh-CN">{{ ' ' }}{{ label }}</span></summary>
      <p lang="zh-CN">{{ facts }}</p>
      <p class="text" lang="zh-CN">{{ candidate.resume }}</p>
      <template v-if="candidate.plans">
        <p><strong>{{ say(T.plans) }}</strong></p>
        <p class="text" lang="zh-CN">{{ candidate.plans }}</p>
      </template>
    </details>
  </div>
</template>
