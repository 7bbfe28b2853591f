<script setup lang="ts">
/** Offers a run-off when no option has won. Only the chair can start it. */
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import type { Schema } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import type { Result } from '../../public/result/shape.ts';
import { api, read } from '../client.ts';
import { linkTo } from '../link.ts';
import ReasonDialog from '../roll/ReasonDialog.vue';
import { tell } from '../told.ts';
import { loadWork, rolesIn, usePlace } from '../work.ts';
import { RUN_OFF as T } from './words.ts';

const { poll, result } = defineProps<{ poll: Schema<'Poll'>; result: Result }>();
const undecided = computed(() =>
  result.certified.items.flatMap((item, index) =>
    item.type === 'choice' && item.run_off.length > 0 && !result.annulled.includes(index) ? [item] : [],
  ),
);
const context = usePlace();
const mayStart = computed(() => poll.state !== 'counted' && rolesIn(context.community.value).includes('chair'));
const isOpen = ref(false);

const router = useRouter();
async function startRunOff(_: string, header: Readonly<Record<string, string>>): Promise<void> {
  const { community } = poll;
  const { id } = await read(
    api.POST('/api/v1/communities/{community}/polls/{poll}/run-off', {
      params: { path: { community, poll: poll.id }, header },
    }),
  );

  await loadWork();
  await router.push(linkTo('', community, id));
  tell(T.begun);
}
</script>

<template>
  <section v-if="undecided.length > 0 && !poll.run_off" class="card">
    <h2>{{ say(T.heading) }}</h2>
    <p v-for="item in undecided" :key="item.title">
      <span v-if="undecided.length > 1" lang="zh-CN">{{ item.title }} · </span>{{ say(T.among)
      }}<strong lang="zh-CN">{{ item.run_off.map(({ name }) => name).join('、') }}</strong>
    </p>
    <button v-if="mayStart" type="button" class="button main" @click="isOpen = true">{{ say(T.begin) }}</button>
    <p v-else class="soft">{{ say(poll.state === 'counted' ? T.afterPublishing : T.chairOnly) }}</p>
    <ReasonDialog
      v-if="isOpen"
      :heading="T.begin"
      :note="T.note"
      :reasons="[{ value: 'no_decision', name: T.heading }]"
      :name="T.begin"
      :act="startRunOff"
      @close="isOpen = false"
    />
  </section>
</template>
