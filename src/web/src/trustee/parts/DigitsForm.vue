<script setup lang="ts">
/** Asks for the digits that another trustee reads out, and continues only if they match this trustee's digest. */
import { computed, ref, watch } from 'vue';
import TextField from '../../base/parts/TextField.vue';
import StatusNote from '../../guide/StatusNote.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
import { expectedGroups, groupsOfSpeaker, typedGroups } from '../../participants/digits.ts';
import { TEXTS } from '../words.ts';
import OwnDigits from './OwnDigits.vue';

const { digest, own, speaker } = defineProps<{
  digest: string;
  /** This trustee's number. */
  own: number;
  label: Bilingual;
  action: Bilingual;
  /** The number of the member who is reading. */
  speaker?: number;
}>();
const emit = defineEmits<{ same: [] }>();
const typed = ref('');
const wrong = ref<Bilingual>();
watch(typed, () => (wrong.value = undefined));
// Clear the input when the speaker changes.
watch(
  () => speaker,
  () => (typed.value = ''),
);

const hint = computed(() => {
  const whole = typedGroups(typed.value).filter((group) => group.length === 3).length;
  return bilingual(
    `一共 13 组，每组 3 个数字，空格可加可不加。已经输了 ${whole} 组。`,
    `13 groups of 3 digits, with or without spaces. Typed so far: ${whole}.`,
  );
});

function compare(): void {
  const expected = expectedGroups(digest, own, speaker);
  const heard = typedGroups(typed.value);

  // Find the first group (from 1) that differs from the closest match. It is 0 if the input is correct so far.
  const differing = expected.map(
    (groups) => heard.findIndex((digits, at) => groups[at]?.startsWith(digits) === false) + 1,
  );
  const group = differing.includes(0) ? 0 : Math.max(...differing);

  if (expected.some((groups) => groups.join() === heard.join())) emit('same');
  else if (groupsOfSpeaker(digest, own).join() === heard.join()) wrong.value = TEXTS.ownDigits;
  else if (group === 0) wrong.value = bilingual('要正好 13 组，39 个数字。', 'Enter exactly 13 groups (39 digits).');
  else {
    wrong.value = bilingual(
      `第 ${group} 组对不上，您输的是 ${heard[group - 1]}。请对方再念一遍；如果还是对不上，不要再做下去，马上告诉其他保管人和街道、社区。`,
      `Group ${group} does not match. You typed ${heard[group - 1]}. Ask them to read it again. If it still differs, stop and tell the other trustees and the subdistrict office at once.`,
    );
  }
}
</script>

<template>
  <OwnDigits :digest="digest" :own="own" :label="TEXTS.mine" />
  <form @submit.prevent="compare">
    <TextField v-model="typed" :label="t(label)" :hint="t(hint)" :lines="2" inputmode="numeric" />
    <StatusNote v-if="wrong" tone="bad" :text="wrong" role="alert" />
    <button type="submit" class="button main">{{ t(action) }}</button>
  </form>
</template>
