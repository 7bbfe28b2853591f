<script setup lang="ts">
/** The user menu, with the user's name and roles, a link to their account, and the sign-out button. */
import { ChevronDown, LogOut, UserRound } from 'lucide';
import { computed } from 'vue';
import { said, type Said } from '../../audit/said.ts';
import { OFFICES } from '../../base/committee.ts';
import { say } from '../../base/lang.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { linkTo } from '../link.ts';
import type { Role } from '../screen.ts';
import { session } from '../session.ts';
import { listed, ROLES } from '../words.ts';
import { usePlace } from '../work.ts';
import DropMenu from './DropMenu.vue';

const { roles } = defineProps<{ roles: readonly Role[] }>();
defineEmits<{ leave: [] }>();

const name = computed(() => session.me?.name ?? '');
const { community } = usePlace();
function nameRole(role: Role): Said {
  const seat = community.value?.seat;
  return role === 'member' && seat ? OFFICES[seat] : ROLES[role];
}
const roleNames = computed(() => listed(roles.map(nameRole)));

const ACCOUNT = said('账号：', 'Account: ');
const MY_ACCOUNT = said('我的账号', 'My account');
const SIGN_OUT = said('退出', 'Sign out');
</script>

<template>
  <DropMenu class="person-menu">
    <template #button>
      <span class="initial" lang="zh-CN" aria-hidden="true">{{ [...name][0] }}</span>
      <span class="unseen">{{ say(ACCOUNT) }}</span>
      <span class="label"
        ><span lang="zh-CN">{{ name }}</span><template v-if="roles[0]"> · {{ say(nameRole(roles[0])) }}</template></span
      >
      <AppIcon :icon="ChevronDown" />
    </template>
    <p><b lang="zh-CN">{{ name }}</b><br /><small>{{ say(roleNames) }}</small></p>
    <RouterLink :to="linkTo('account')"><AppIcon :icon="UserRound" />{{ say(MY_ACCOUNT) }}</RouterLink>
    <button type="button" @click="$emit('leave')"><AppIcon :icon="LogOut" />{{ say(SIGN_OUT) }}</button>
  </DropMenu>
</template>
