<script setup lang="ts">
/**
 * `#/check` leads to the registration. `#/check/POLL/REST` leads to `#/register/REST`, which then offers the way back
 * to the ballot that this tab has open.
 */
import { COMMON_TEXTS } from '../../base/words.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { rememberBallot } from '../../public/register/view.ts';
import type { Community } from '../community.ts';

const { subpath } = defineProps<{ community: Community; subpath: string }>();

const [poll, ...rest] = subpath.split('/');
if (poll) rememberBallot(poll);
location.replace(linkTo('register', rest.join('/')));
</script>

<template>
  <p role="status">{{ t(COMMON_TEXTS.waiting) }}</p>
</template>
