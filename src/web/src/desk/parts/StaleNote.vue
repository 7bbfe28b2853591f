<script setup lang="ts">
/** Reports an edit conflict with a colleague or another tab, and shows the differences. See `edition.ts`. */
import { computed } from 'vue';
import { bilingual, t } from '../../i18n/index.ts';

const { theirs = [], mine = [] } = defineProps<{
  /** The lines of each version. Only differing lines are shown. Short forms use the slot instead. */
  theirs?: readonly string[];
  mine?: readonly string[];
}>();
defineEmits<{ /** The user chose the other version. */ take: [] }>();

const subtract = (lines: readonly string[], others: readonly string[]): string => {
  const known = new Set(others);
  return lines.filter((line) => !known.has(line)).join('\n');
};
const onlyTheirs = computed(() => subtract(theirs, mine));
const onlyMine = computed(() => subtract(mine, theirs));

const TEXTS = {
  changed: bilingual(
    '这里刚刚在别处改过：可能是同事，也可能是您开的另一个窗口。您写的还没有保存，都还在下面。',
    'This was just changed elsewhere, by a colleague or in another window of yours. What you wrote is not saved yet, and is still below.',
  ),
  theirs: bilingual('那边保存的是：', 'The saved version:'),
  mine: bilingual('只有您这边写着：', 'Your version:'),
  choose: bilingual('再按一次保存，就换成您写的。', 'Save again to replace that version with yours.'),
  take: bilingual('用那边的，不要我写的', 'Discard mine and use that version'),
};
</script>

<template>
  <div class="panel warn" role="alert" tabindex="-1">
    <p>{{ t(TEXTS.changed) }}</p>
    <p v-if="onlyTheirs || $slots['default']"><strong>{{ t(TEXTS.theirs) }}</strong></p>
    <p v-if="onlyTheirs" class="text" lang="zh-CN">{{ onlyTheirs }}</p>
    <slot />
    <template v-if="onlyMine">
      <p><strong>{{ t(TEXTS.mine) }}</strong></p>
      <p class="text" lang="zh-CN">{{ onlyMine }}</p>
    </template>
    <p>{{ t(TEXTS.choose) }}</p>
    <button type="button" class="small-button" @click="$emit('take')">{{ t(TEXTS.take) }}</button>
  </div>
</template>
