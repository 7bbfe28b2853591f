<script setup lang="ts">
/** A download link for a single-file page, with the digest that the server reports for it. */
import { bilingual, t } from '../../i18n/index.ts';
import { fetchJson } from '../api.ts';
import { useQuery } from '../query.ts';
import AskedPart from './AskedPart.vue';
import FoldPart from './FoldPart.vue';

const { name } = defineProps<{ name: string }>();
const query = useQuery(
  async () => (await fetchJson('service')).offline_pages.find((page) => page.name === name)?.sha256 ?? '',
);

const SAVE = bilingual('下载', 'Save');
const DIGEST = bilingual('文件校验码', 'The file’s SHA-256');
const DIGEST_HINT = bilingual('给懂电脑的人核对用', 'for verification');
</script>

<template>
  <p><a :href="`/${name}`" download>{{ t(SAVE) }} {{ name }}</a></p>
  <AskedPart v-slot="{ value }" :asked="query">
    <FoldPart :title="t(DIGEST)" :hint="t(DIGEST_HINT)">
      <code>{{ value.replace(/.{16}(?!$)/g, '$& ') }}</code>
    </FoldPart>
  </AskedPart>
</template>
