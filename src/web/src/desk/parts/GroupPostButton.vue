<script setup lang="ts">
/** Opens a message to share in the community's WeChat group. The button is hidden in rehearsals. */
import { ref } from 'vue';
import { hasPublicAddress } from '../../base/service.ts';
import { bilingualIf } from '../../i18n/conditional.ts';
import { bilingual, t } from '../../i18n/index.ts';
import { usePlace } from '../work.ts';
import DialogFrame from './DialogFrame.vue';
import type { Post } from './group-post.ts';
import GroupPost from './GroupPost.vue';

defineProps<{ post: Post | undefined }>();
const { community } = usePlace();
const isOpen = ref(false);

const NAME = bilingual('发到业主群', 'Share on WeChat');
const HINT = bilingualIf(
  hasPublicAddress,
  bilingual(
    '复制文字或图片，粘贴到小区的微信群里。',
    'Copy the text or the picture, and paste it into the community’s group chat.',
  ),
  bilingual('复制文字，粘贴到小区的微信群里。', 'Copy the text, and paste it into the community’s group chat.'),
);
</script>

<template>
  <template v-if="post && !community?.rehearsal_of">
    <button type="button" class="button" @click="isOpen = true">{{ t(NAME) }}</button>
    <div v-if="isOpen" class="group-post-frame">
      <DialogFrame :heading="t(NAME)" :hint="t(HINT)" wide @close="isOpen = false">
        <GroupPost :post="post" is-next-step />
      </DialogFrame>
    </div>
  </template>
</template>
