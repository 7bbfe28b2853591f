<script setup lang="ts">
/** Offers registration to an owner whose SMS code goes to a wrong number. */
import { ChevronRight, SquarePen } from 'lucide';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t } from '../../i18n/index.ts';
import type { Poll } from '../voting.ts';
import RegisterLink from './RegisterLink.vue';

defineProps<{ poll: Poll }>();

const LABEL = bilingual('登记后投票', 'Register to vote');
const HINT = bilingual('不用验证码', 'no code');
</script>

<template>
  <RegisterLink class="go" :poll="poll">
    <AppIcon :icon="SquarePen" />
    <span class="grow">{{ t(LABEL) }}</span>
    <span class="soft small">{{ t(HINT) }}</span>
    <AppIcon :icon="ChevronRight" />
  </RegisterLink>
</template>
