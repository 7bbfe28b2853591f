<script setup lang="ts">
/** Opens a message to share in the community's WeChat group. The button is hidden in rehearsals. */
import { ref } from 'vue';
import { said } from '../../audit/said.ts';
import { say } from '../../base/lang.ts';
import { saidIf } from '../../base/said-if.ts';
import { hasPublicAddress } from '../../base/service.ts';
import { usePlace } from '../work.ts';
import DialogFrame from './DialogFrame.vue';
import type { Post } from './group-post.ts';
import GroupPost from './GroupPost.vue';

defineProps<{ post: Post | undefined }>();
const { community } = usePlace();
const isOpen = ref(false);

const NAME = said('发到业主群', 'Share on WeChat');
const HINT = saidIf(
  hasPublicAddress,
  said(
    '复制文字或图片，粘贴到小区的微信群里。',
    'Copy the text or the picture, and paste it into the community’s group chat.',
  ),
  said('复制文字，粘贴到小区的微信群里。', 'Copy the text, and paste it into the community’s group chat.'),
);
</script>

<template>
  <template v-if="post && !community?.rehearsal_of">
    <button type="button" class="button" @click="isOpen = true">{{ say(NAME) }}</button>
    <div v-if="isOpen" class="group-post-frame">
      <DialogFrame :heading="say(NAME)" :hint="say(HINT)" wide @close="isOpen = false"
        ><GroupPost :post="post" is-next-step /></DialogFrame
      >
    </div>
  </template>
</template>
