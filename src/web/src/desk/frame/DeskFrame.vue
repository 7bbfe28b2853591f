<script setup lang="ts">
/** The console's layout: the sidebar, the top bar, and the page header with the active menu entry's tabs. */
import { CircleQuestionMark, ExternalLink, Menu } from 'lucide';
import { computed, defineAsyncComponent, nextTick, provide, ref, useTemplateRef, watch } from 'vue';
import { RouterLink, useRoute } from 'vue-router';
import AppIcon from '../../base/parts/AppIcon.vue';
import { hasPublicAddress, hasSms, service } from '../../base/service.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { followBallotKind } from '../ballot-kind.ts';
import { DIALOG_SUBJECT } from '../parts/dialog-subject.ts';
import type { Screen } from '../screen.ts';
import { COMMUNITY_TABS } from '../screens.ts';
import { session } from '../session.ts';
import { tell } from '../told.ts';
import { choosePlace, isDue, isOnlySupervised, listTodayPolls, rolesIn, tasksOf, usePlace, work } from '../work.ts';
import { DESK_TEXTS } from '../words.ts';
import { helpLink } from './help.ts';
import { buildMenu, type MenuEntry } from './menu.ts';
import PersonMenu from './PersonMenu.vue';
import PollSwitch from './PollSwitch.vue';
import ReadingSwitches from './ReadingSwitches.vue';
import { useShownPoll } from './shown-poll.ts';
import SideMenu from './SideMenu.vue';
import TaskBadge from './TaskBadge.vue';

defineEmits<{ leave: [] }>();

const route = useRoute();
const screen = computed(() => route.meta['screen'] as Screen | undefined);
/** An office's screens cover all its communities, so the layout shows the office instead of one community. */
const offices = computed(() => (screen.value?.path.startsWith('overview') ? session.me?.offices : undefined));
const context = usePlace();
const shownPoll = useShownPoll();
followBallotKind(() => shownPoll.value?.hasSignedBallots === true);
const community = computed(() => (offices.value ? undefined : context.community.value));
watch(community, (shown) => (service.community = shown?.community ?? ''), { immediate: true });

const poll = computed(() => (offices.value ? undefined : shownPoll.value));
const hasOtherPoll = computed(() => community.value?.polls.some((other) => other.poll !== poll.value?.id));
provide(
  DIALOG_SUBJECT,
  computed(() => (screen.value?.of === 'poll' && hasOtherPoll.value ? poll.value?.title : undefined)),
);

/** On community-wide screens, the top bar shows the committee instead of a poll. */
const committee = computed(() => {
  const isCommunityWide = screen.value
    ? COMMUNITY_TABS.includes(screen.value.path.split('/')[0] ?? '')
    : listTodayPolls(community.value).length === 0;
  return isCommunityWide ? tasksOf(community.value)?.committee : undefined;
});
const publicPage = computed(() => {
  if (committee.value) return `/e/${community.value?.community}`;
  return poll.value && poll.value.state !== 'draft' ? `/p/${poll.value.id}` : undefined;
});

const roles = computed(() => rolesIn(community.value));

const ColleagueConfirmations = defineAsyncComponent(() => import('../people/ColleagueConfirmations.vue'));
const showsConfirmations = computed(
  () =>
    (route.path === '/' || screen.value?.of === 'poll') &&
    screen.value?.path !== 'confirmations' &&
    community.value?.roles.some((role) => ['chair', 'member', 'teller', 'supervisor'].includes(role)),
);
const isAboutStaff = computed(() => ['', 'staff', 'team'].includes(screen.value?.path ?? ''));

const hasOtherWork = computed(() => {
  const { operator, company_of: company, roles: grants = [] } = session.me ?? {};
  return (
    Boolean(operator) ||
    company !== undefined ||
    grants.some(({ role }) => role !== 'supervisor') ||
    !work.value?.communities.every(isOnlySupervised)
  );
});

const entries = computed(() =>
  buildMenu({
    roles: [
      ...roles.value,
      ...(session.me?.offices ? (['office'] as const) : []),
      ...(community.value?.office_staff ? (['community_office'] as const) : []),
    ],
    community: community.value?.community ?? '',
    poll: poll.value,
    lacksCommittee: !community.value?.has_committee && !tasksOf(community.value)?.committee,
    lacksSms: !hasSms(),
    lacksPublicAddress: !hasPublicAddress(),
    facesRecall:
      tasksOf(community.value)?.polls.some(({ id, is_own_recall: isOwn }) => isOwn && id === poll.value?.id) ?? false,
    tasks: tasksOf(community.value)?.tasks.filter(isDue) ?? [],
    hidesToday: offices.value !== undefined && !hasOtherWork.value,
    screen: screen.value,
  }),
);
const entry = computed(() => entries.value.find(({ lit }) => lit));

watch(
  () => route.params,
  ({ community: communityId, poll: id }) =>
    communityId && choosePlace(String(communityId), id ? String(id) : undefined),
  { immediate: true },
);

/** On a phone, the sidebar is hidden until the user opens it. */
const isSidebarOpen = ref(false);
const content = useTemplateRef<HTMLElement>('content');
let chosenEntry: MenuEntry | undefined;
function chooseEntry(chosen: MenuEntry): void {
  isSidebarOpen.value = false;
  chosenEntry = chosen;
}

/** Tells the user when a menu link has switched poll, because the screens of different polls look alike. */
function announceSwitch(): void {
  const title = community.value?.polls.find(
    ({ poll: id }) => id === chosenEntry?.otherPoll && id === route.params['poll'],
  )?.title;
  if (title)
    tell(bilingual(`已切换到《${title}》：待办在这次表决里`, `Switched to “${title}”, which has the pending task`));
  chosenEntry = undefined;
}

watch([() => route.path, () => community.value?.community], async () => {
  isSidebarOpen.value = false;
  announceSwitch();
  await nextTick();
  // Move keyboard and screen reader focus to the top of the new screen.
  content.value?.focus({ preventScroll: true });
});

async function openSidebar(): Promise<void> {
  isSidebarOpen.value = true;
  await nextTick();
  document.querySelector<HTMLElement>('.menu a')?.focus();
}

const TEXTS = {
  skip: bilingual('跳到内容', 'Skip to the content'),
  bar: bilingual('表决和账号', 'Poll and account'),
  inOffice: bilingual('在任', 'in office'),
  publicPage: bilingual('看公开页', 'Public page'),
};
</script>

<template>
  <div class="frame" :class="{ 'side-open': isSidebarOpen }" @keydown.esc="isSidebarOpen = false">
    <a class="skip" href="#content" @click.prevent="content?.focus()">{{ t(TEXTS.skip) }}</a>
    <SideMenu :community="community" :offices="offices" :entries="entries" @chosen="chooseEntry" />
    <div v-if="isSidebarOpen" class="veil" @click="isSidebarOpen = false"></div>
    <div class="grow">
      <section class="topbar" :aria-label="t(TEXTS.bar)">
        <button
          type="button"
          class="tool menu-button"
          :aria-expanded="isSidebarOpen"
          aria-controls="menu"
          @click="openSidebar"
        >
          <AppIcon :icon="Menu" />{{ t(DESK_TEXTS.menu) }}
        </button>
        <div v-if="committee" class="poll-switch">
          <b>{{ t(committee.name) }}</b>
          <span v-if="committee.in_office" class="tag good">{{ t(TEXTS.inOffice) }}</span>
        </div>
        <PollSwitch v-else-if="community && poll" :community="community" :poll="poll" />
        <b v-else-if="offices" lang="zh-CN">{{ offices.map(({ name }) => name).join('、') }}</b>
        <div class="tools">
          <a v-if="publicPage" class="tool" :href="publicPage" target="_blank" rel="noopener">
            <AppIcon :icon="ExternalLink" />{{ t(TEXTS.publicPage) }}
          </a>
          <a class="tool help-link" :href="helpLink(screen, roles[0] === 'operator')" target="_blank" rel="noopener">
            <AppIcon :icon="CircleQuestionMark" />
            <span class="label">{{ t(DESK_TEXTS.help) }}</span>
          </a>
          <ReadingSwitches />
          <PersonMenu :roles="offices ? ['supervisor', ...roles] : roles" @leave="$emit('leave')" />
        </div>
      </section>
      <main id="content" ref="content" class="page" tabindex="-1">
        <div class="page-head" :class="{ bare: !entry }">
          <p v-if="entry" class="page-title">{{ t(entry.name) }}</p>
          <nav v-if="entry && entry.tabs.length > 1" class="tabs" :aria-label="t(entry.name)">
            <RouterLink
              v-for="tab in entry.tabs"
              :key="tab.to"
              :to="tab.to"
              :aria-current="tab.lit ? 'page' : undefined"
            >
              {{ t(tab.name) }}<TaskBadge :count="tab.tasks" />
            </RouterLink>
          </nav>
          <div id="page-actions" class="page-actions"></div>
        </div>
        <ColleagueConfirmations
          v-if="community && poll && showsConfirmations"
          :key="poll.id"
          :community="community.community"
          :poll="poll.id"
          :shows-consents="isAboutStaff"
        />
        <slot />
        <div id="page-foot"></div>
      </main>
    </div>
  </div>
</template>
