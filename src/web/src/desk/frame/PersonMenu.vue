<script setup lang="ts">
/** The user menu, with the user's name and roles, a link to their account, and the sign-out button. */
import { ChevronDown, LogOut, UserRound } from 'lucide';
import { computed } from 'vue';
import { OFFICES } from '../../base/committee.ts';
import AppIcon from '../../base/parts/AppIcon.vue';
import { bilingual, t, type Bilingual } from '../../i18n/index.ts';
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
function nameRole(role: Role): Bilingual {
  const seat = community.value?.seat;
  return role === 'member' && seat ? OFFICES[seat] : ROLES[role];
}
const roleNames = computed(() => listed(roles.map(nameRole)));

const ACCOUNT = bilingual('账号：', 'Account: ');
const MY_ACCOUNT = bilingual('我的账号', 'My account');
const SIGN_OUT = bilingual('退出', 'Sign out');
</script>

<template>
  <DropMenu class="person-menu">
    <template #button>
      <span class="initial" lang="zh-CN" aria-hidden="true">{{ [...name][0] }}</span>
      <span class="unseen">{{ t(ACCOUNT) }}</span>
      <span class="label">
        <span lang="zh-CN">{{ name }}</span>
        <template v-if="roles[0]"> · {{ t(nameRole(roles[0])) }}</template>
      </span>
      <AppIcon :icon="ChevronDown" />
    </template>
    <p>
      <b lang="zh-CN">{{ name }}</b>
      <br />
      <small>{{ t(roleNames) }}</small>
    </p>
    <RouterLink :to="linkTo('account')">
      <AppIcon :icon="UserRound" />{{ t(MY_ACCOUNT) }}
    </RouterLink>
    <button type="button" @click="$emit('leave')">
      <AppIcon :icon="LogOut" />{{ t(SIGN_OUT) }}
    </button>
  </DropMenu>
</template>
