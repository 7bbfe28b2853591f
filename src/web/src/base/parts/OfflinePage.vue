<script setup lang="ts">
/** A page that is one file: the link that saves it, and the digest that the service states for it. */
import { said } from '../../audit/said.ts';
import { json } from '../api.ts';
import { ask, type Schema } from '../asked.ts';
import { say } from '../lang.ts';
import AskedPart from './AskedPart.vue';

const { name } = defineProps<{ name: string }>();
const asked = ask(async () => (await json<Schema<'Service'>>('service')).offline_pages.find((own) => own.name === name)?.sha256 ?? '');

const SAVE = said('下载', 'Save');
const DIGEST = said('给懂电脑的人核对用的 SHA-256：', 'Its SHA-256, for whoever wants to check it:');
</script>

<template>
  <p><a :href="`/${name}`" download>{{ say(SAVE) }} {{ name }}</a></p>
  <AskedPart v-slot="{ value }" :asked="asked">
    <p class="hint">{{ say(DIGEST) }} <code>{{ value.replace(/.{16}(?!$)/g, '$& ') }}</code></p>
  </AskedPart>
</template>
