<script setup lang="ts">
/** Takes a duty off the list that was done outside the program. */
import { said, type Said } from '../../audit/said.ts';
import { useForm } from '../../base/form.ts';
import { say } from '../../base/lang.ts';
import { api } from '../client.ts';
import { tell } from '../told.ts';
import { labelled } from '../words.ts';
import { loadWork } from '../work.ts';

const { path, name } = defineProps<{ path: { community: string; duty: string; subject: string }; name: Said }>();
const ROUTE = '/api/v1/communities/{community}/duties/{duty}/{subject}/tick';
const [TICK, TICKED] = [said('标为已办', 'Mark as done'), said('已标为已办', 'Marked as done')];

const { sending, problem, send } = useForm();
const tick = (): Promise<void> =>
  send(async () => {
    // Another duty takes this line's place.
    const params = { path: { ...path } };
    await api.PUT(ROUTE, { params });
    tell(labelled(TICKED, name), () => api.DELETE(ROUTE, { params }).then(loadWork));
    await loadWork();
  });
</script>

<template>
  <button type="button" class="small-button" :disabled="sending" :aria-label="say(labelled(TICK, name))" @click="tick">{{ say(TICK) }}</button>
  <span v-if="problem" class="complaint" role="alert">✗ {{ problem.message }}</span>
</template>
