<script setup lang="ts">
/**
 * Turns something that was published into a board entry, ready to post and print. Unlike a poll's notice, an entry
 * starts no period and holds up no step.
 */
import { useRouter } from 'vue-router';
import { Refused } from '../../base/api.ts';
import { chineseOnly, t, type Bilingual } from '../../i18n/index.ts';
import { useAction } from '../action.ts';
import { saveDraft } from '../draft.ts';
import { linkTo } from '../link.ts';
import { readPoll } from '../polls.ts';
import { usePlace } from '../work.ts';
import type { News } from './texts.ts';
import { TEXTS } from './words.ts';

const { write, poll } = defineProps<{
  write: () => News | undefined | Promise<News | undefined>;
  /** The poll that the news is about. Its convener signs the entry. */
  poll?: string;
  label?: Bilingual;
  /** Tells screen readers which of several buttons this is. */
  subject?: string;
  main?: boolean;
}>();
const router = useRouter();
const { community: communityWork, isInGroup: mayPost } = usePlace();

async function addPoll(community: string, news: News): Promise<object> {
  if (!poll) return news;

  const { title, convener } = await readPoll({ community, poll });
  return { ...news, text: chineseOnly(`现将《${title}》的有关情况公告如下：\n${news.text}`), signer: convener };
}

const [openEntry, { sending, problem }] = useAction(async () => {
  const community = communityWork.value?.community ?? '';
  const news = await write();
  if (!news) throw new Refused('nothing_to_post', t(TEXTS.nothing), 409);

  saveDraft(`board/${community}/news`, await addPoll(community, news));
  await router.push({ path: linkTo('board/new', community), query: { draft: 'news' } });
});
</script>

<template>
  <template v-if="mayPost">
    <button type="button" :class="main ? 'button main' : 'small-button'" :disabled="sending" @click="openEntry">
      {{ t(label ?? TEXTS.post) }}<span v-if="subject" class="unseen" lang="zh-CN">
        {{ ' ' }}{{ subject }}
      </span>
    </button>
    <span v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</span>
  </template>
</template>
