<script setup lang="ts">
/**
 * The five tabs at the bottom of the owners' pages. `page` is the community page's URL, or empty on that page itself.
 */
import { Building2, House, Megaphone, MessagesSquare, Vote, type IconNode } from 'lucide';
import { bilingual, t } from '../../i18n/index.ts';
import '../styles/tab-bar.css';
import { TAB_NAMES, TABS, type Tab } from '../tabs.ts';
import AppIcon from './AppIcon.vue';

const { page = '' } = defineProps<{ current: string; page?: string }>();

const ICONS: Readonly<Record<Tab, IconNode>> = {
  '': Building2,
  votes: Vote,
  board: Megaphone,
  issues: MessagesSquare,
  me: House,
};
const LABEL = bilingual('小区的各个栏目', 'Community sections');
</script>

<template>
  <nav class="tab-bar" :aria-label="t(LABEL)">
    <a v-for="tab in TABS" :key="tab" :href="`${page}#/${tab}`" :aria-current="tab === current ? 'page' : undefined">
      <AppIcon :icon="ICONS[tab]" />{{ t(TAB_NAMES[tab]) }}
    </a>
  </nav>
</template>
