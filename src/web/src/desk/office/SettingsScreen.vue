<script setup lang="ts">
/** Community details (小区资料): the name, address and rules, and the preparatory group's deadline. */
import { ask } from '../../base/asked.ts';
import { say } from '../../base/lang.ts';
import AskedPart from '../../base/parts/AskedPart.vue';
import { dayNamed } from '../calendar.ts';
import { api, readVersion } from '../client.ts';
import { usePlace } from '../work.ts';
import SettingsForm from './SettingsForm.vue';
import { T } from './words.ts';

const { community } = defineProps<{ community: string }>();
const asked = ask(() => readVersion(api.GET('/api/v1/communities/{community}', { params: { path: { community } } })));
const context = usePlace();
</script>

<template>
  <h1 class="unseen">{{ say(T.settings) }}</h1>
  <p v-if="context.community.value?.group_until" class="panel"
    >{{ say(T.until) }} <strong>{{ say(dayNamed(context.community.value.group_until)) }}</strong></p
  >
  <AskedPart v-slot="{ value }" :asked="asked"><SettingsForm :community="community" :own="value" /></AskedPart>
</template>
