<script setup lang="ts">
/** Offers a run-off when no option has won. Only the chair can start it. */
import { computed, ref } from 'vue';
import { useRouter } from 'vue-router';
import type { Form } from '../../base/form.ts';
import type { Schema } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import type { Result } from '../../public/result/shape.ts';
import { api } from '../client.ts';
import { linkTo } from '../link.ts';
import FormDialog from '../parts/FormDialog.vue';
import { tell } from '../told.ts';
import { loadWork, usePlace } from '../work.ts';
import { RUN_OFF } from './words.ts';

const { poll, result } = defineProps<{ poll: Schema<'Poll'>; result: Result }>();
const undecided = computed(() =>
  result.certified.items.flatMap((item, index) =>
    item.type === 'choice' && item.run_off.length > 0 && !result.annulled.includes(index) ? [item] : [],
  ),
);
const { isChair } = usePlace();
const mayStart = computed(() => poll.state !== 'counted' && isChair.value);
const isOpen = ref(false);

const router = useRouter();
async function startRunOff(key: Form['key']): Promise<void> {
  const { community } = poll;
  const { id } = await api.POST('/api/v1/communities/{community}/polls/{poll}/run-off', {
    params: { path: { community, poll: poll.id }, header: key('run-off') },
  });

  await loadWork();
  await router.push(linkTo('', community, id));
  tell(RUN_OFF.begun);
}
</script>

<template>
  <section v-if="undecided.length > 0 && !poll.run_off" class="card">
    <h2>{{ t(RUN_OFF.heading) }}</h2>
    <p v-for="item in undecided" :key="item.title">
      <span v-if="undecided.length > 1" lang="zh-CN">{{ item.title }} · </span>{{ t(RUN_OFF.among) }}<strong lang="zh-CN">{{ item.run_off.map(({ name }) => name).join('、') }}</strong>
    </p>
    <button v-if="mayStart" type="button" class="button main" @click="isOpen = true">{{ t(RUN_OFF.begin) }}</button>
    <p v-else class="soft">{{ t(poll.state === 'counted' ? RUN_OFF.afterPublishing : RUN_OFF.chairOnly) }}</p>
    <FormDialog
      v-if="isOpen"
      :heading="t(RUN_OFF.begin)"
      :warning="t(RUN_OFF.note)"
      :submit="startRunOff"
      @close="isOpen = false"
    />
  </section>
</template>
