<script setup lang="ts">
/** A download link for a single-file page, with the digest that the server reports for it. */
import { said } from '../../audit/said.ts';
import { fetchJson } from '../api.ts';
import { ask } from '../asked.ts';
import { say } from '../lang.ts';
import AskedPart from './AskedPart.vue';
import FoldPart from './FoldPart.vue';

const { name } = defineProps<{ name: string }>();
const asked = ask(
  async () => (await fetchJson('service')).offline_pages.find((page) => page.name === name)?.sha256 ?? '',
);

const SAVE = said('下载', 'Save');
const DIGEST = said('文件校验码', 'The file’s SHA-256');
const DIGEST_HINT = said('给懂电脑的人核对用', 'for verification');
</script>

<template>
  <p><a :href="`/${name}`" download>{{ say(SAVE) }} {{ name }}</a></p>
  <AskedPart v-slot="{ value }" :asked="asked">
    <FoldPart :title="say(DIGEST)" :hint="say(DIGEST_HINT)"
      ><code>{{ value.replace(/.{16}(?!$)/g, '$& ') }}</code></FoldPart
    >
  </AskedPart>
</template>
