<script setup lang="ts">
/**
 * Stands in each form that asks an owner for personal data. The notice opens in a new tab, so that the form keeps what
 * was typed.
 */
import { said } from '../../audit/said.ts';
import { lang, say } from '../lang.ts';

const INTRO = said('您填的信息怎样使用，请看', 'How your data is used: ');
const NAME = said('个人信息处理规则', 'privacy notice');
</script>

<template>
  <p class="small soft"
    >{{ say(INTRO) }}<a :href="lang === 'zh' ? '/privacy' : '/privacy/en'" target="_blank">{{ say(NAME) }}</a></p
  >
</template>
