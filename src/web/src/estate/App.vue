<script setup lang="ts">
/** The community page: five tabs, and the screens that they link to. */
import { ChevronLeft } from 'lucide';
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { wordsOf } from '../base/aloud.ts';
import { fetchJson } from '../base/api.ts';
import { ask } from '../base/asked.ts';
import { head } from '../base/frame.ts';
import { lang, say } from '../base/lang.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import AskedPart from '../base/parts/AskedPart.vue';
import BrandMark from '../base/parts/BrandMark.vue';
import PhoneFrame from '../base/parts/PhoneFrame.vue';
import TabBar from '../base/parts/TabBar.vue';
import { TAB_NAMES, TABS, type Tab } from '../base/tabs.ts';
import { linkTo, place } from '../public/place.ts';
import { dropSecondTap } from '../vote/taps.ts';
import { estateId, listOpenPolls } from './estate.ts';
import HomeScreen from './home/HomeScreen.vue';
import { toComponent } from './lazy.ts';
import { SCREENS } from './registry.ts';
import { W } from './words.ts';

const estateQuery = ask(() => fetchJson(`communities/${encodeURIComponent(estateId)}`, { fresh: true }));
const content = useTemplateRef<HTMLElement>('content');
const screen = computed(() => new Map(Object.entries(SCREENS)).get(place.value.part));
const tab = computed(() => (place.value.more ? undefined : TABS.find((name) => name === place.value.part)));
const isTab = computed(() => tab.value !== undefined);
const showsTabs = computed(() => isTab.value && !head.value);
/** Without an open poll, the home screen has the community's name in its cover. */
const brandName = computed(() => {
  const estate = estateQuery.value;
  return estate && (place.value.part || listOpenPolls(estate).length > 0) ? estate.name : undefined;
});

const lastTab = ref<Tab>();
/** The tab that the owner came from. */
const origin = ref<Tab>();
watch(
  place,
  () => {
    origin.value = lastTab.value;
    lastTab.value = tab.value ?? lastTab.value;
  },
  { immediate: true },
);
const backLink = computed(() => {
  const target = origin.value ?? screen.value?.tab ?? '';
  return linkTo(target === tab.value ? '' : target);
});

function goBack(event: Event): void {
  const back = head.value?.back ?? (screen.value?.isDetour && history.length > 1 ? () => history.back() : undefined);
  if (!back) return;
  event.preventDefault();
  back();
}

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
  () => {
    const title = head.value?.title ?? (screen.value?.tab ? TAB_NAMES[screen.value.tab] : undefined);
    return [title && say(title), estateQuery.value?.name ?? say(TAB_NAMES[''])].filter(Boolean).join(' · ');
  },
  (text) => (document.title = text),
  { immediate: true },
);
</script>

<template>
  <PhoneFrame
    class="board estate"
    :class="{ 'with-tabs': showsTabs }"
    :reads="() => wordsOf(content ?? undefined)"
    @click.capture="dropSecondTap"
  >
    <template #head>
      <BrandMark v-if="showsTabs || head?.isEnd" :name="brandName" />
      <template v-else>
        <a class="tool back" :href="backLink" @click="goBack"><AppIcon :icon="ChevronLeft" />{{ say(W.back) }}</a>
        <b v-if="head?.title">{{ say(head.title) }}</b>
        <b v-else lang="zh-CN">{{ estateQuery.value?.name }}</b>
      </template>
    </template>

    <main ref="content" :class="{ tinted: !head || head.isEnd }">
      <template v-if="estateQuery.value">
        <HomeScreen v-if="!place.part" :estate="estateQuery.value" />
        <component
          :is="toComponent(screen.load)"
          v-else-if="screen"
          :key="`${place.part}/${place.more}`"
          :estate="estateQuery.value"
          :subpath="place.more"
        />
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
    <TabBar v-if="estateQuery.value && showsTabs" :current="place.part" />
  </PhoneFrame>
</template>
