<script setup lang="ts">
/** The My Home tab. `#/me/leave` switches owners. `#/me/leave-all` and `#/me/remove-phone` require a new SMS code. */
import OwnerGate from '../../base/identity/OwnerGate.vue';
import type { Community } from '../community.ts';
import ConfirmScreen from './ConfirmScreen.vue';
import LeaveScreen from './LeaveScreen.vue';
import './me.css';
import MyHome from './MyHome.vue';

defineProps<{ community: Community; subpath: string }>();
</script>

<template>
  <ConfirmScreen v-if="subpath === 'leave-all' || subpath === 'remove-phone'" :act="subpath" />
  <OwnerGate v-else v-slot="{ name }" :community="community.id" needs="remembered">
    <LeaveScreen v-if="subpath === 'leave'" :name="name" />
    <MyHome v-else :community="community" :name="name" />
  </OwnerGate>
</template>
