<script setup lang="ts">
/** The community page: five tabs, and the screens that they link to. */
import { ChevronLeft } from 'lucide';
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { wordsOf } from '../base/aloud.ts';
import { fetchJson } from '../base/api.ts';
import { head } from '../base/frame.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import AskedPart from '../base/parts/AskedPart.vue';
import BrandMark from '../base/parts/BrandMark.vue';
import PhoneFrame from '../base/parts/PhoneFrame.vue';
import TabBar from '../base/parts/TabBar.vue';
import { useQuery } from '../base/query.ts';
import { TAB_NAMES, TABS, type Tab } from '../base/tabs.ts';
import { locale, t } from '../i18n/index.ts';
import { linkTo, place } from '../public/place.ts';
import { dropSecondTap } from '../vote/taps.ts';
import { communityId, listOpenPolls } from './community.ts';
import HomeScreen from './home/HomeScreen.vue';
import { toComponent } from './lazy.ts';
import { SCREENS } from './registry.ts';
import { PAGE_TEXTS } from './words.ts';

const communityQuery = useQuery(() => fetchJson(`communities/${encodeURIComponent(communityId)}`, { fresh: true }));
const content = useTemplateRef<HTMLElement>('content');
const screen = computed(() => new Map(Object.entries(SCREENS)).get(place.value.part));
const tab = computed(() => (place.value.more ? undefined : TABS.find((name) => name === place.value.part)));
const isTab = computed(() => tab.value !== undefined);
const showsTabs = computed(() => isTab.value && !head.value);
/** Without an open poll, the home screen has the community's name in its cover. */
const brandName = computed(() => {
  const community = communityQuery.value;
  return community && (place.value.part || listOpenPolls(community).length > 0) ? community.name : undefined;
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
  if (isTab.value) void communityQuery.again();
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
    return [title && t(title), communityQuery.value?.name ?? t(TAB_NAMES[''])].filter(Boolean).join(' · ');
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
        <a class="tool back" :href="backLink" @click="goBack">
          <AppIcon :icon="ChevronLeft" />{{ t(PAGE_TEXTS.back) }}
        </a>
        <b v-if="head?.title">{{ t(head.title) }}</b>
        <b v-else lang="zh-CN">{{ communityQuery.value?.name }}</b>
      </template>
    </template>

    <main ref="content" :class="{ tinted: !head || head.isEnd }">
      <template v-if="communityQuery.value">
        <HomeScreen v-if="!place.part" :community="communityQuery.value" />
        <component
          :is="toComponent(screen.load)"
          v-else-if="screen"
          :key="`${place.part}/${place.more}`"
          :community="communityQuery.value"
          :subpath="place.more"
        />
        <template v-else>
          <h1 tabindex="-1">{{ t(PAGE_TEXTS.unknownScreen) }}</h1>
          <a class="button" href="#/">{{ t(PAGE_TEXTS.backToCommunity) }}</a>
        </template>
      </template>
      <template v-else-if="communityQuery.problem?.status === 404">
        <h1 tabindex="-1">{{ t(PAGE_TEXTS.unknownCommunity) }}</h1>
        <p class="card">{{ t(PAGE_TEXTS.unknownCommunityHint) }}</p>
        <a class="button" href="/#estates">{{ t(PAGE_TEXTS.toFrontPage) }}</a>
      </template>
      <AskedPart v-else :asked="communityQuery" />
    </main>

    <footer v-if="communityQuery.value && locale === 'en'" class="remarks">
      <p>{{ t(PAGE_TEXTS.untranslatedNote) }}</p>
    </footer>
    <TabBar v-if="communityQuery.value && showsTabs" :current="place.part" />
  </PhoneFrame>
</template>
