<script setup lang="ts">
/** Download links for a poll's timestamps. Renders nothing if there are none, as on most installations. */
import { Download } from 'lucide';
import { computed } from 'vue';
import { fetchJson } from '../../base/api.ts';
import { moment } from '../../base/figures.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { useQuery } from '../../base/query.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { address, path } from '../poll.ts';

const TEXTS = {
  opening: bilingual('时间戳：投票开始时锁定的内容', 'Time stamp of the data frozen when voting opened'),
  certificate: bilingual('时间戳：结果证书', 'Time stamp of the certificate'),
  meaning: bilingual(
    '时间戳由外面的机构签发，证明文件在这个时间已经存在。请和选举档案一起保存。',
    'An independent time stamp certifies that the file existed at that time. Keep it with the record.',
  ),
};

const query = useQuery(() => fetchJson(path('time-stamps')));
const stamps = computed(() =>
  (['opening', 'certificate'] as const).flatMap((name) => {
    const stamp = query.value?.[name];
    return stamp ? [{ file: `${name}.tsr`, label: TEXTS[name], time: stamp.time }] : [];
  }),
);
</script>

<template>
  <template v-if="stamps.length > 0">
    <div class="card lines">
      <a v-for="{ file, label, time } in stamps" :key="file" class="go" :href="address(file)" :download="file">
        <AppIcon :icon="Download" />
        <span class="grow">
          {{ t(label) }}<span class="soft below">{{ t(moment(time)) }}</span>
        </span>
      </a>
    </div>
    <p class="small soft">{{ t(TEXTS.meaning) }}</p>
  </template>
</template>
