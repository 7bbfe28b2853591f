<script setup lang="ts">
/**
 * Compares digits with every other member of the joint key. One comparison is not enough, because two members could
 * both have received a forged certificate for the third.
 */
import { Phone } from 'lucide';
import { computed, reactive, ref } from 'vue';
import FoldPart from '../../base/parts/FoldPart.vue';
import StatusNote from '../../guide/StatusNote.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { confirmCertificates } from '../actions.ts';
import type { Colleague } from '../board.ts';
import { board, me } from '../state.ts';
import { TEXTS } from '../words.ts';
import DigitsForm from './DigitsForm.vue';
import OwnCode from './OwnCode.vue';
import ScanButton from './ScanButton.vue';

const { digest } = defineProps<{ digest: string }>();
const others = computed(
  () => board.value?.trustees.filter(({ member }) => member && member !== me.value?.member) ?? [],
);
/** The members whose digits matched. */
const ticked = reactive(new Set<number>());
const left = computed(() => others.value.filter(({ member }) => !ticked.has(member)));
const chosen = ref<number>();
const speaker = computed(() => left.value.find(({ member }) => member === chosen.value) ?? left.value[0]);
const agreed = ref<Bilingual>();
/** Only one colleague is scanned at a time, so that nobody can show another's code along with their own. */
const scanned = ref<number>();
const own = computed(() => me.value?.member ?? 0);

function tick({ member, name }: Colleague): void {
  ticked.add(member);
  const { length } = left.value;
  agreed.value = bilingual(
    `和${name}对上了。也请对方核对您的。还差 ${length} 位。`,
    `${name}’s digits match. Ask them to check yours too. Still to compare: ${length}.`,
  );
  if (length === 0) void confirmCertificates(digest);
}
const askToScan = (name: string): Bilingual => bilingual(`扫${name}的屏幕`, `Scan ${name}’s screen`);
const askToRead = (name: string): Bilingual =>
  bilingual(`请${name}念，您输入听到的数字`, `Type the digits that ${name} reads out`);
</script>

<template>
  <p>{{ t(TEXTS.compareKeys) }}</p>
  <OwnCode :digest="digest" :own="own" />
  <div class="calls">
    <template v-for="other in others" :key="other.member">
      <p v-if="ticked.has(other.member)" class="choice ticked">
        {{ '✓' }}&ensp;<span lang="zh-CN">{{ other.name }}</span>&ensp;{{ t(TEXTS.same) }}
      </p>
      <ScanButton
        v-else
        :scanning="scanned === other.member"
        :digest="digest"
        :own="own"
        :speaker="other.member"
        :label="askToScan(other.name)"
        @update:scanning="scanned = $event ? other.member : undefined"
        @same="tick(other)"
      />
    </template>
  </div>
  <div role="status">
    <StatusNote v-if="agreed && speaker" tone="good" :text="agreed" />
  </div>
  <FoldPart v-if="speaker" :title="t(TEXTS.dictate)" :icon="Phone">
    <fieldset class="calls">
      <legend>{{ t(TEXTS.speaker) }}</legend>
      <label v-for="{ member, name } in left" :key="member" class="choice" lang="zh-CN">
        <input type="radio" name="speaker" :checked="member === speaker.member" @change="chosen = member" />{{ name }}
      </label>
    </fieldset>
    <DigitsForm
      :digest="digest"
      :own="own"
      :speaker="speaker.member"
      :label="askToRead(speaker.name)"
      :action="TEXTS.goOn"
      @same="tick(speaker)"
    />
  </FoldPart>
</template>
