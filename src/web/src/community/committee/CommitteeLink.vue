<script setup lang="ts">
/** Links from the community's home screen to its committee, if it has one. */
import { Users } from 'lucide';
import { COMMITTEE, describeEnded, UNCONFIRMED } from '../../base/committee.ts';
import GoRow from '../../base/parts/GoRow.vue';
import { useQuery } from '../../base/query.ts';
import { t } from '../../i18n/index.ts';
import { linkTo } from '../../public/place.ts';
import { readCommittee } from './committee.ts';

const termQuery = useQuery(readCommittee);
</script>

<template>
  <GoRow v-if="termQuery.value" :icon="Users" :href="linkTo('committee')">
    <span class="grow">
      {{ t(COMMITTEE) }}
      <span v-if="termQuery.value.has_ended" class="tag warn">{{ t(describeEnded(termQuery.value)) }}</span>
      <span v-else-if="termQuery.value.unconfirmed" class="tag warn">{{ t(UNCONFIRMED) }}</span>
    </span>
  </GoRow>
</template>
