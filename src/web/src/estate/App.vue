<script setup lang="ts">
/** The estate's page: four tabs, and the screens that they link to. */
import { ChevronLeft, House, Megaphone, MessagesSquare, Vote, type IconNode } from 'lucide';
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import { wordsOf } from '../base/aloud.ts';
import { fetchJson } from '../base/api.ts';
import { ask } from '../base/asked.ts';
import { lang, say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import AskedPart from '../base/parts/AskedPart.vue';
import BrandMark from '../base/parts/BrandMark.vue';
import PhoneFrame from '../base/parts/PhoneFrame.vue';
import { linkTo, place } from '../public/place.ts';
import { dropSecondTap } from '../vote/taps.ts';
import { estateId } from './estate.ts';
import HomeScreen from './home/HomeScreen.vue';
import { toComponent } from './lazy.ts';
import { SCREENS, type Tab } from './registry.ts';
import { TAB_NAMES, W } from './words.ts';

const ALL_TABS: readonly { tab: Tab; icon: IconNode }[] = [
  { tab: '', icon: House },
  { tab: 'votes', icon: Vote },
  { tab: 'board', icon: Megaphone },
  { tab: 'issues', icon: MessagesSquare },
];
const TABS = ALL_TABS.filter(({ tab }) => tab === '' || tab in SCREENS);

const estateQuery = ask(() => fetchJson(`communities/${encodeURIComponent(estateId)}`));
const content = useTemplateRef<HTMLElement>('content');
const screen = computed(() => new Map(Object.entries(SCREENS)).get(place.value.part));
const isTab = computed(() => !place.value.more && TABS.some(({ tab }) => tab === place.value.part));

watch(place, async () => {
  // Reload the data, because WeChat keeps a page open for days.
  if (isTab.value) void estateQuery.again();
  await Promise.all([nextTick(), screen.value?.load().catch(() => undefined)]);
  // A screen is rendered shortly after its code has loaded, so wait for that.
  setTimeout(() => {
    window.scrollTo(0, 0);
    content.value?.querySelector('h1')?.focus();
  });
});

// WeChat shows the document's title in the preview of a shared link.
watch(
  () => [screen.value?.tab && say(TAB_NAMES[screen.value.tab]), estateQuery.value?.name ?? say(TAB_NAMES[''])].filter(Boolean).join(' · '),
  (text) => (document.title = text),
  { immediate: true },
);
</script>

<template>
  <PhoneFrame class="board estate" :reads="() => wordsOf(content ?? undefined)" @click.capture="dropSecondTap">
    <template #head>
      <BrandMark v-if="isTab" :name="place.part ? estateQuery.value?.name : undefined" />
      <template v-else>
        <a class="tool back" :href="linkTo(screen?.tab ?? '')"><AppIcon :icon="ChevronLeft" />{{ say(W.back) }}</a>
        <b lang="zh-CN">{{ estateQuery.value?.name }}</b>
      </template>
    </template>

    <main ref="content" class="tinted">
      <template v-if="estateQuery.value">
        <HomeScreen v-if="!place.part" :estate="estateQuery.value" />
        <component :is="toComponent(screen.load)" v-else-if="screen" :key="`${place.part}/${place.more}`" :estate="estateQuery.value" :subpath="place.more" />
        <template v-else>
          <h1 tabindex="-1">{{ say(W.unknownScreen) }}</h1>
          <a class="button" href="#/">{{ say(W.backToEstate) }}</a>
        </template>
      </template>
      <template v-else-if="estateQuery.problem?.status === 404">
        <h1 tabindex="-1">{{ say(W.unknownEstate) }}</h1>
        <p class="card">{{ say(W.unknownEstateHint) }}</p>
        <a class="button" href="/#estates">{{ say(W.toFrontPage) }}</a>
      </template>
      <AskedPart v-else :asked="estateQuery" />
    </main>

    <footer v-if="estateQuery.value && lang === 'en'" class="remarks"><p>{{ say(W.untranslatedNote) }}</p></footer>
    <nav v-if="estateQuery.value && isTab" class="tab-bar" :aria-label="say(W.tabsLabel)">
      <a v-for="{ tab, icon } in TABS" :key="tab" :href="linkTo(tab)" :aria-current="tab === place.part ? 'page' : undefined"
        ><AppIcon :icon="icon" />{{ say(TAB_NAMES[tab]) }}</a
      >
    </nav>
  </PhoneFrame>
</template>
