<script setup lang="ts">
/** Lists public polls and communities, optionally filtered by `words`. */
import { ChevronRight } from 'lucide';
import { reactive, ref } from 'vue';
import { fetchJson } from '../base/api.ts';
import AppIcon from '../base/parts/AppIcon.vue';
import MoreRows from '../base/parts/MoreRows.vue';
import { toQueryString, type Answer } from '../base/query.ts';
import { t } from '../i18n/index.ts';
import { STATES } from '../public/words.ts';
import ContactPart from './ContactPart.vue';
import { TEXTS } from './words.ts';

const { words = '' } = defineProps<{ words?: string; communitiesOnly?: boolean }>();
/** An empty poll list is hidden, so that the matching community is visible above the phone's keyboard. */
const hidesPolls = ref(false);
async function page(cursor: string | undefined): Promise<Answer<'/api/v1/public/polls'>> {
  const polls = await fetchJson(`polls${toQueryString({ limit: 20, q: words, cursor })}`);
  hidesPolls.value = words !== '' && cursor === undefined && polls.items.length === 0;
  return polls;
}
const communities = (cursor: string | undefined): Promise<Answer<'/api/v1/public/communities'>> =>
  fetchJson(`communities${toQueryString({ limit: 12, q: words, cursor })}`);
/** The IDs of polls whose contact details have been expanded. */
const opened = reactive(new Set<string>());
</script>

<template>
  <section v-if="!hidesPolls && !communitiesOnly" aria-labelledby="polls-title">
    <h2 id="polls-title">{{ t(TEXTS.polls) }}</h2>
    <MoreRows :page="page">
      <template #default="{ rows }">
        <ul class="columns polls">
          <li v-for="poll in rows" :key="poll.id" class="card">
            <a class="row" :href="`/p/${poll.id}`">
              <span class="grow">
                <b lang="zh-CN">{{ poll.community_name }}</b> <span lang="zh-CN">{{ poll.title }}</span>
              </span>
              <span class="tag good">{{ t(STATES[poll.state] ?? TEXTS.polls) }}</span>
              <AppIcon :icon="ChevronRight" class="soft" />
            </a>
            <details v-if="poll.state !== 'final' && poll.state !== 'filed'" @toggle="opened.add(poll.id)">
              <summary>{{ t(TEXTS.contact) }}</summary>
              <ContactPart v-if="opened.has(poll.id)" :poll="poll.id" />
            </details>
          </li>
        </ul>
      </template>
      <template #none><p class="panel">{{ t(TEXTS.none) }}</p></template>
    </MoreRows>
  </section>

  <section id="estates" aria-labelledby="estates-title">
    <h2 id="estates-title">{{ t(TEXTS.communities) }}</h2>
    <MoreRows :page="communities">
      <template #default="{ rows }">
        <div class="columns polls">
          <a v-for="{ id, name, address } in rows" :key="id" class="card row" :href="`/e/${id}`" lang="zh-CN">
            <span class="grow"><b>{{ name }}</b> <span class="soft">{{ address }}</span></span>
            <AppIcon :icon="ChevronRight" class="soft" />
          </a>
        </div>
      </template>
      <template #none><p class="panel">{{ t(words ? TEXTS.noCommunityFound : TEXTS.noCommunity) }}</p></template>
    </MoreRows>
  </section>
</template>
